// SPDX-License-Identifier: Apache-2.0
// The commands that --output-format=cmd prints are accepted, and make an equivalent configuration.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cib/validate.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/rule.h"
#include "core/client/invocation.h"
#include "core/client/temporary_directory.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

class PrintedCommands : public testing::Test {
 protected:
  /// Runs the commands of `original` on a CIB that has only its nodes. Returns them.
  std::string rebuild(const cib::Document& original) {
    EXPECT_TRUE(write_file(file_, original.text()));
    std::string commands;
    for (const char* shown :
         {"property config", "resource defaults config", "resource op defaults config",
          "stonith config", "resource config", "stonith level config", "tag config",
          "constraint config", "alert config", "node attribute", "node utilization"}) {
      commands += run(split_at_spaces(formatted("mainstay {} --output-format=cmd", shown)));
    }
    cib::Document bare = original;
    bare.mutable_root().child("status").remove_children();
    for (const pugi::xpath_node& part : bare.mutable_root().select_nodes(
             "configuration/*[not(self::nodes)] | configuration/nodes/node")) {
      part.node().remove_children();
    }
    // The cluster sets these properties itself.
    pugi::xml_node own = bare.mutable_root()
                             .child("configuration")
                             .child("crm_config")
                             .append_child("cluster_property_set");
    own.append_attribute("id") = "cib-bootstrap-options";
    for (const pugi::xpath_node& pair : original.root().select_nodes(
             "configuration/crm_config/*/*[@name='cluster-name' or @name='have-watchdog']")) {
      own.append_copy(pair.node());
    }
    EXPECT_TRUE(write_file(file_, bare.text()));
    for (const Strings& line : shell_lines(commands)) {
      run(line);
    }
    return commands;
  }

  cib::Document rebuilt() const { return parsed(file_); }

  static cib::Document parsed(const std::string& path) {
    return *cib::Document::parse(*read_file(path, cib::Document::kMaxBytes), path);
  }

 private:
  std::string run(Strings line) {
    line.insert(line.begin() + 1, {"-f", file_});
    const OutputCapture capture(true);
    std::vector<char*> pointers;
    for (std::string& word : line) {
      pointers.push_back(word.data());
    }
    EXPECT_EQ(run_command_line(static_cast<int>(pointers.size()), pointers.data()), kDone)
        << join(line, " ") << "\n"
        << last_printed_error().context;
    return capture.text;
  }

  TemporaryDirectory directory_;
  std::string file_ = directory_.path() + "/cib.xml";
};

/// For the status of `original`.
std::set<std::string> decisions_with(cib::Document cib, const cib::Document& original) {
  // The order of resources breaks ties, and the commands for fence devices are separate.
  pugi::xml_node resources = cib.mutable_root().child("configuration").child("resources");
  for (const pugi::xml_node each : cib_edit::section(original, "resources").children()) {
    resources.append_move(resources.find_child_by_attribute("id", each.attribute("id").value()));
  }
  cib.mutable_root().remove_child("status");
  cib.mutable_root().append_copy(original.root().child("status"));
  const WallTime time = scheduler::execution_date(original.root()).value_or(WallTime{});
  const auto state = scheduler::read_cluster_state(cib.root(), {time});
  if (!state) {
    return {state.error().context};
  }
  std::set<std::string> lines;
  for (const model::Decision& each : scheduler::schedule_possible(*state, nullptr).decisions) {
    lines.insert(formatted("{} {} {}", each.subject, verb_text(each.verb), details_text(each)));
  }
  return lines;
}

TEST_F(PrintedCommands, RebuildTheSchedulerCases) {
  const std::set<std::filesystem::path> files(
      std::filesystem::directory_iterator(MAINSTAY_SOURCE_DIR "/tests/scheduler"), {});
  // These cases have mistakes that the commands prevent.
  const Strings mistaken = {
      "clone-of-no-instances-is-not-probed", "connection-in-a-group-makes-no-node",
      "connection-with-the-name-of-a-cluster-node-does-not-start",
      "failed-connection-does-not-fence-a-cluster-node", "invalid-influence-is-the-default"};
  int complete = 0;
  for (const std::filesystem::path& file : files) {
    if (file.extension() != ".xml" || std::ranges::contains(mistaken, file.stem().string())) {
      continue;
    }
    SCOPED_TRACE(file.filename());
    cib::Document original = parsed(file);
    // No agent of this machine may run.
    for (const pugi::xpath_node& type : original.mutable_root().select_nodes(
             "(//primitive | //template | //lrm_resource)/@type[. != 'remote']")) {
      type.attribute() = formatted("missing-{}", type.attribute().value()).c_str();
    }
    if (std::ranges::contains(cib::validate(original), cib::Complaint::Severity::error,
                              &cib::Complaint::severity)) {
      continue;
    }
    if (!rebuild(original).contains("# cannot export")) {
      EXPECT_EQ(decisions_with(rebuilt(), original), decisions_with(original, original));
      ++complete;
    }
  }
  EXPECT_GT(complete, 200);
}

/// Random rules with every form of expression, and with names and values that resemble the syntax.
class RuleMaker {
 public:
  void add_rule(pugi::xml_node parent, int depth = 0) {
    pugi::xml_node rule = add(
        parent, "rule", {{"score", pick({"INFINITY", "-5"})}, {"boolean-op", pick({"and", "or"})}});
    for (auto count = 1 + random_() % 3; count > 0; --count) {
      if (depth < 2 && random_() % 4 == 0) {
        add_rule(rule, depth + 1);
      } else if (random_() % 2 == 0) {
        add_comparison(rule);
      } else {
        add_date(rule);
      }
    }
  }

  pugi::xml_node add(pugi::xml_node parent, const char* tag, const Options& attributes) {
    pugi::xml_node element = parent.append_child(tag);
    element.append_attribute("id") = formatted("e{}", ++count_).c_str();
    for (const auto& [name, value] : attributes) {
      if (value != "-") {
        element.append_attribute(name.c_str()) = value.c_str();
      }
    }
    return element;
  }

 private:
  /// "-" omits an attribute.
  std::string pick(std::initializer_list<const char*> values) {
    return values.begin()[random_() % values.size()];
  }

  void add_comparison(pugi::xml_node rule) {
    const std::string name =
        pick({"rack", "#uname", "date", "defined", "op", "eq", "and", "7", "a b", "score=1"});
    const std::string operation = pick({"defined", "not_defined", "eq", "ne", "lt", "gte"});
    const bool compares = !operation.ends_with("defined");
    add(rule, "expression",
        {{"attribute", name},
         {"operation", operation},
         {"type", compares ? pick({"-", "-", "string"}) : "-"},
         {"value", compares ? pick({"1", "-x", "", "a b", "(a)", "it's", "\"a\\", "$x *", "or",
                                    "integer", "2026-01-01 12:00"})
                            : "-"}});
  }

  void add_date(pugi::xml_node rule) {
    const std::string operation = pick({"gt", "lt", "in_range", "in_range", "date_spec"});
    const std::string start = pick({"2026-01-31", "2026-01-31 14:05", "2026-01-31T14:05:00Z",
                                    "2026-031", "2026-01-31 14:05:00 -03:30"});
    const std::string end = pick({"-", "2027-W05-6", "2027-01-01 00:00:00Z"});
    const pugi::xml_node date =
        add(rule, "date_expression",
            {{"operation", operation},
             {"start", operation == "gt" || operation == "in_range" ? start : "-"},
             {"end", operation == "lt"         ? start
                     : operation == "in_range" ? end
                                               : "-"}});
    if (operation == "date_spec") {
      add(date, "date_spec",
          {{pick({"seconds", "minutes", "hours", "monthdays", "weekdays", "yeardays", "weeks",
                  "months", "years"}),
            pick({"5", "1-7", "5-5", "3-", "-6"})}});
    } else if (operation == "in_range" && end == "-" && random_() % 2 == 0) {
      add(date, "duration",
          {{pick({"seconds", "minutes", "hours", "days", "weeks", "months", "years"}), "3"}});
    }
  }

  std::mt19937 random_{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must be repeatable
  int count_ = 0;
};

/// The expressions in the order of the document, without their IDs.
std::vector<Options> expressions_in(const cib::Document& cib) {
  std::vector<Options> all;
  pugi::xpath_node_set found =
      cib.root().select_nodes("configuration/constraints/*/rule//*[not(self::rule)]");
  found.sort();
  for (const pugi::xpath_node& each : found) {
    Options& attributes = all.emplace_back();
    for (const pugi::xml_attribute attribute : each.node().attributes()) {
      attributes.emplace(attribute.name(), attribute.value());
    }
    attributes.erase("id");
  }
  return all;
}

TEST_F(PrintedCommands, RebuildRandomRules) {
  RuleMaker maker;
  for (int round = 0; round < 20; ++round) {
    cib::Document original;
    for (int count = 0; count < 10; ++count) {
      const pugi::xml_node constraints =
          original.mutable_root().child("configuration").child("constraints");
      maker.add_rule(maker.add(constraints, "rsc_location", {{"rsc-pattern", "a|b c"}}));
    }
    EXPECT_THAT(rebuild(original), testing::Not(testing::HasSubstr("# cannot")));
    ASSERT_EQ(expressions_in(rebuilt()), expressions_in(original));
  }
}

}  // namespace
}  // namespace mainstay::cli
