// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/mistakes.h"

#include <gmock/gmock.h>

#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/settings.h"

namespace mainstay::cib_edit {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

TEST(Mistakes, AMistypedPropertyGetsASuggestionInsteadOfForce) {
  const auto error_for = [](const char* name) {
    return set_properties(cib::Document(), {{name, "false"}}, false).error().context;
  };
  EXPECT_EQ(error_for("stonith-enable"),
            "invalid cluster property option 'stonith-enable'. Did you mean 'stonith-enabled'?");
  EXPECT_THAT(error_for("maintenance"), HasSubstr("Did you mean 'maintenance-mode'?"));
  EXPECT_THAT(error_for("unheard-of"), HasSubstr("use --force to override"));
}

TEST(Mistakes, AMissingKeywordIsNamed) {
  EXPECT_THAT(parse_create({"X", "Dummy", "monitor", "interval=5"}).error().context,
              HasSubstr("'op monitor'"));
  EXPECT_THAT(parameter_remedy("migration-threshold", "3", {"state"}),
              HasSubstr("'meta migration-threshold=3'"));
  EXPECT_THAT(parameter_remedy("interval", "5s", {"state"}), HasSubstr("'op monitor interval=5s'"));
  EXPECT_THAT(parameter_remedy("stickiness", "5", {"state"}),
              HasSubstr("'meta resource-stickiness="));
}

TEST(Mistakes, AValueThatTheAgentDoesNotListIsDoubtful) {
  const agent::AgentInfo metadata{
      .parameters = {{.name = "method", .options = {"onoff", "cycle"}},
                     {.name = "mode", .longdesc = R"(It may be "async" or "sync". See "x".)"}}};
  EXPECT_THAT(
      doubtful_values(metadata, {{"method", "reboot"}, {"mode", "synchronous"}}),
      ElementsAre(HasSubstr("one of 'onoff', 'cycle'"), HasSubstr("one of 'async', 'sync'")));
  EXPECT_THAT(doubtful_values(metadata, {{"method", "Cycle"}, {"mode", "none"}}), IsEmpty());
}

}  // namespace
}  // namespace mainstay::cib_edit
