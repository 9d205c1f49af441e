// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <filesystem>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/secrets.h"
#include "core/cib/validate.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/instance_limits.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/unit/config_yaml/propose_text.h"

namespace mainstay::config_yaml {
namespace {

constexpr const char* kPlantedSecret = "https://user:planted@example.org/";

Strings decisions_for(const cib::Document& cib) {
  const WallTime time = scheduler::execution_date(cib.root()).value_or(WallTime{});
  const auto state = scheduler::read_cluster_state(cib.root(), in_local_zone(time));
  if (!state) {
    return {state.error().context};
  }
  Strings lines;
  for (const model::Decision& each : scheduler::schedule_possible(*state, nullptr).decisions) {
    lines.push_back(formatted("{} {} {} {}", each.subject, verb_text(each.verb), details_text(each),
                              each.blocked));
  }
  return lines;
}

/// Each attribute with its place, except IDs and the defaults that a file spells differently.
void collect_facts(const pugi::xml_node& xml, std::string path, std::multiset<std::string>& facts) {
  const bool is_named = cib::is_one_of(
      xml.name(), {"primitive", "group", "clone", "bundle", "node", "resource_ref", "obj_ref"});
  path += formatted("/{} {}", xml.name(), xml.attribute(is_named ? "id" : "name").value());
  for (const pugi::xml_attribute& attribute : xml.attributes()) {
    const std::string_view name = attribute.name();
    const bool is_unused_score =
        name == "score" && path.ends_with("/rule ") && !path.ends_with("rsc_location /rule ");
    const bool is_unused_operator = name == "boolean-op" && xml.first_child() == xml.last_child();
    const bool is_default_role =
        path.ends_with("rsc_colocation ") && attribute.value() == std::string_view("Started");
    if ((name != "id" || is_named) && !is_default_role && !is_unused_score && !is_unused_operator &&
        !(name == "interval" && attribute.as_int() == 0)) {
      facts.insert(formatted("{} {}={}", path, name, attribute.value()));
    }
  }
  for (const pugi::xml_node& child : xml.children()) {
    collect_facts(child, path, facts);
  }
}

Strings lost_facts(const cib::Document& original, const cib::Document& rebuilt) {
  std::multiset<std::string> before;
  std::multiset<std::string> after;
  collect_facts(original.root().child("configuration"), "", before);
  collect_facts(rebuilt.root().child("configuration"), "", after);
  Strings lost;
  std::ranges::set_difference(before, after, std::back_inserter(lost));
  return lost;
}

void expect_no_edits(const cib::Document& cib, const std::string& text) {
  const auto proposal = propose_text(cib, text, {});
  ASSERT_TRUE(proposal) << proposal.error().context;
  EXPECT_TRUE(proposal->change.edits.empty())
      << difference_text(proposal->differences) << proposal->change.edits[0].path;
}

/// Gives all secrets of `cib` one value. Returns its export, with a reference to that value.
std::string portable_export(cib::Document& cib) {
  for (const pugi::xpath_node& found : cib.mutable_root().select_nodes("configuration//nvpair")) {
    pugi::xml_attribute value = found.node().attribute("value");
    if (holds_secret(found.node().attribute("name").value(), value.value())) {
      value = kPlantedSecret;
    }
  }
  std::string text = yaml_text(export_configuration(cib, View::with_state, "", true));
  EXPECT_EQ(text.find(kPlantedSecret), std::string::npos);
  const std::string keep = "secret: keep";
  for (auto at = text.find(keep); at != std::string::npos; at = text.find(keep, at)) {
    text.replace(at, keep.size(), formatted("env: '{}'", kPlantedSecret));
  }
  return text;
}

bool is_invalid(const cib::Document& cib) {
  return std::ranges::count(cib::validate(cib), cib::Complaint::Severity::error,
                            &cib::Complaint::severity) > 0 ||
         !cib_edit::check_instance_limits(cib::Document(), cib);
}

/// `other` is an unrelated CIB, which one change must turn into a match of the file.
void expect_round_trip(cib::Document cib, const cib::Document& other) {
  EXPECT_THAT(export_configuration(cib, View::configuration).warnings, testing::IsEmpty());
  expect_no_edits(cib, exported(cib));
  const std::string text = portable_export(cib);
  expect_no_edits(cib, text);
  cib::Document empty = cib;
  for (pugi::xml_node section : empty.mutable_root().child("configuration").children()) {
    section.remove_children();
  }
  const auto rebuilt = propose_text(empty, text);
  if (!rebuilt && is_invalid(cib)) {
    return;  // No command can create such a configuration.
  }
  ASSERT_TRUE(rebuilt) << rebuilt.error().context;
  EXPECT_THAT(lost_facts(cib, rebuilt->result), testing::IsEmpty());
  EXPECT_EQ(decisions_for(rebuilt->result), decisions_for(cib));
  const auto converted =
      propose_text(other, text, {.force = true, .may_add_nodes = true, .may_be_partial = true});
  ASSERT_TRUE(converted) << converted.error().context;
  EXPECT_EQ(converted->change.edits.empty(), converted->differences.empty());
  expect_no_edits(converted->change.edits.empty() ? other : converted->result, text);
}

void expect_round_trips(const std::filesystem::path& directory) {
  const std::set<std::filesystem::path> files(std::filesystem::directory_iterator(directory), {});
  cib::Document previous;
  int count = 0;
  for (const std::filesystem::path& file : files) {
    if (file.extension() == ".xml") {
      SCOPED_TRACE(file.filename());
      auto cib = cib::Document::parse(*read_file(file, cib::Document::kMaxBytes), file);
      ASSERT_TRUE(cib);
      expect_round_trip(*cib, previous);
      previous = std::move(*cib);
      previous.mutable_root().child("configuration").child("nodes").remove_children();
      ++count;
    }
  }
  EXPECT_GT(count, 100);
}

TEST(RoundTrip, SchedulerCases) {
  expect_round_trips(MAINSTAY_SOURCE_DIR "/tests/scheduler");
}

TEST(RoundTrip, SchedulerCorpus) {
  const std::filesystem::path corpus = MAINSTAY_TEST_DATA "/scheduler-corpus/xml";
  if (!std::filesystem::exists(corpus)) {
    GTEST_SKIP() << "no scheduler corpus at " << corpus;
  }
  expect_round_trips(corpus);
}

}  // namespace
}  // namespace mainstay::config_yaml
