// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/bundles.h"

#include <gmock/gmock.h>

#include "core/report/config/resource_commands.h"
#include "core/report/config/verify.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

const char* const kWeb =
    "web container podman image=pcmk:http replicas=3 network ip-range-start=192.168.122.131 "
    "port-map port=80 storage-map source-dir-root=/srv target-dir=/var/www meta "
    "target-role=Stopped";

cib::Document with_bundle() {
  auto cib = two_nodes();
  must_apply(cib, create_bundle(cib, args(kWeb), false, false));
  return cib;
}

TEST(Bundles, AreTheElementsThatPcsWrites) {
  EXPECT_EQ(part(with_bundle(), "bundle"),
            "<bundle id=\"web\"><podman image=\"pcmk:http\" replicas=\"3\"/>"
            "<network ip-range-start=\"192.168.122.131\">"
            "<port-mapping id=\"web-port-map-80\" port=\"80\"/></network>"
            "<storage><storage-mapping id=\"web-storage-map\" source-dir-root=\"/srv\" "
            "target-dir=\"/var/www\"/></storage><meta_attributes id=\"web-meta_attributes\">"
            "<nvpair id=\"web-meta_attributes-target-role\" name=\"target-role\" "
            "value=\"Stopped\"/></meta_attributes></bundle>");
}

TEST(Bundles, ChangeInTheirPlace) {
  auto cib = with_bundle();
  must_apply(cib, create(cib, "A ocf:heartbeat:IPaddr2 ip=10.0.0.1 bundle web"));
  must_apply(cib, update_bundle(cib,
                                args("web container replicas=2 port-map remove web-port-map-80 "
                                     "port-map add range=8000-8010 meta target-role="),
                                false));
  const std::string bundle = part(cib, "bundle");
  EXPECT_THAT(bundle, HasSubstr("<podman image=\"pcmk:http\" replicas=\"2\"/>"));
  EXPECT_THAT(bundle, HasSubstr("<port-mapping id=\"web-port-map-8000-8010\" "
                                "range=\"8000-8010\"/></network>"));
  EXPECT_THAT(bundle, HasSubstr("<primitive id=\"A\""));
  must_apply(cib, reset_bundle(cib, args("web container image=new"), false, false));
  EXPECT_THAT(part(cib, "bundle"),
              HasSubstr("<bundle id=\"web\"><podman image=\"new\"/><primitive id=\"A\""));
}

TEST(Bundles, SayWhatIsWrongAndWhatWouldBeRight) {
  const auto refusal = [](const std::string& line) {
    const auto change = create_bundle(two_nodes(), args(line), false, false);
    return change ? "taken" : change.error().context;
  };
  EXPECT_EQ(refusal("b container docker replicas=2"),
            "required container option 'image' is missing");
  EXPECT_EQ(refusal("b container image=i replicas=none"),
            "'none' is not a valid replicas value, use a positive integer");
  EXPECT_THAT(refusal("b container image=i colour=red"),
              HasSubstr("invalid container option 'colour', allowed options are: 'image'"));
  EXPECT_EQ(refusal("b container image=i port-map internal-port=80"),
            "exactly one of port-map options 'port', 'range' has to be specified");
  EXPECT_THAT(refusal("b container lxc image=i"), HasSubstr("'docker', 'podman', 'rkt'"));
  EXPECT_EQ(update_bundle(two_nodes(), args("b meta x=1"), false).error().context,
            "bundle 'b' does not exist");
}

TEST(Bundles, AreNotReportedAsUnsupported) {
  const auto no_warning = testing::Not(Contains(HasSubstr("'web' is a bundle")));
  EXPECT_THAT(create_bundle(two_nodes(), args(kWeb), false, false)->warnings, no_warning);
  EXPECT_THAT(report::verify_cib(with_bundle(), "test", LocalTime{}).lines, no_warning);
}

TEST(Bundles, AreMadeAgainByTheirCommands) {
  auto cib = with_bundle();
  must_apply(cib, create(cib, "A ocf:heartbeat:IPaddr2 ip=10.0.0.1 bundle web"));
  const std::string commands = *report::resource_commands_text(cib, {"web"});
  EXPECT_THAT(commands, HasSubstr("mainstay resource bundle create web"));
  EXPECT_THAT(commands, HasSubstr("port-map id=web-port-map-80 port=80"));
  EXPECT_THAT(commands, HasSubstr("bundle web\n"));
}

}  // namespace
}  // namespace mainstay::cib_edit
