// SPDX-License-Identifier: Apache-2.0
// Which units are guarded, and the condition that guards them.
#include "core/daemon/guarded_units.h"

#include <glob.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "core/cib/managed_units.h"

namespace mainstay::daemon {
namespace {

TEST(GuardedUnits, AreThoseThatWouldStartASecondCopy) {
  const auto document = cib::Document::parse(R"(<cib epoch="1"><configuration><nodes>
    <node id="1" uname="a"><instance_attributes id="n"><nvpair id="m" name="maintenance" value="on"/></instance_attributes></node>
    <node id="2" uname="b"/></nodes><resources>
    <template id="T" class="systemd" type="data.mount"/><primitive id="Mount" template="T"/>
    <clone id="C"><group id="G"><primitive id="Web" class="ocf" provider="heartbeat" type="nginx"/></group></clone>
    <primitive id="Other" class="ocf" provider="heartbeat" type="redis">
      <instance_attributes id="i"><nvpair id="c" name="config" value="/srv/own.conf"/></instance_attributes></primitive>
    <primitive id="Free" class="systemd" type="free">
      <meta_attributes id="f"><nvpair id="g" name="guard-unit" value="false"/></meta_attributes></primitive>
    <bundle id="B"><primitive id="Inside" class="lsb" type="inside"/></bundle>
    </resources></configuration></cib>)",
                                             "test");
  const cib::Settings settings(*document);
  const model::ManagedUnits all = cib::managed_units(settings);
  EXPECT_EQ(cib::units_on(settings, all, "b"),
            (model::ManagedUnits{{"Mount", "data.mount", false},
                                 {"Web", "nginx.service", false, true, "G"}}));
  EXPECT_TRUE(cib::units_on(settings, all, "a").at(0).may_start_by_hand);
}

TEST(GuardedUnits, IncludeMembersAndLeaveOutWhatTheHostNeeds) {
  const GuardedUnits units = complete(
      parse_guarded_units(
          "db.service Db bypassed\nearly.service Early\nsshd.service Login\n../x.service Bad\n"),
      "Id=real.service\nWants=part.service other.service\nConsistsOf=part.service\n\n"
      "Id=early.service\nBefore=network.target\n\nId=ssh.service\n");
  EXPECT_EQ(units,
            (GuardedUnits{{"part.service", {{"Db", true}}}, {"real.service", {{"Db", true}}}}));
  EXPECT_EQ(parse_guarded_units(text_of(units)), units);
}

TEST(GuardedUnits, MayStartTheUnitsOfTheirGroupThatTheyNeed) {
  const GuardedUnits units =
      complete(parse_guarded_units("a.service A used G\nb.service B used G\nc.service C used G\n"
                                   "d.service D used\n"),
               "BindsTo=b.service\nRequires=d.service\n\nWants=c.service\n\nId=c.service\n\n"
               "Id=d.service\n");
  EXPECT_EQ(units.at("a.service").size(), 1U);
  EXPECT_EQ(units.at("c.service").size(), 3U);
  EXPECT_EQ(units.at("d.service").size(), 1U);
}

TEST(GuardedUnits, HaveAConditionThatOnlyTheirOwnResourcesMeet) {
  const std::filesystem::path run = testing::TempDir() + "guarded-units";
  const std::string text =
      guard_drop_in({{"Cache", true}, {"Db"}, {"Web"}}, RestartState(run, ""), false);
  const std::string pattern = text.substr(text.rfind('=') + 1, text.size() - text.rfind('=') - 2);
  const auto is_met_by = [&](const std::string& file) {
    std::filesystem::create_directories((run / file).parent_path());
    std::ofstream(run / file) << "";
    glob_t found{};
    const bool is_met =
        ::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found) == 0;  // NOLINT(concurrency-mt-unsafe)
    ::globfree(&found);
    std::filesystem::remove_all(run);
    return is_met;
  };
  for (const char* file :
       {"started/Web.json", "started/Db:1.json", "start-by-hand/Db", "start-by-hand/Cache"}) {
    EXPECT_TRUE(is_met_by(file)) << file;
  }
  EXPECT_FALSE(is_met_by("started/Web2.json"));
  EXPECT_FALSE(is_met_by("started/Cache:0.json"));
}

}  // namespace
}  // namespace mainstay::daemon
