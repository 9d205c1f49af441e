// SPDX-License-Identifier: Apache-2.0
// The help of every command, its examples, and the reference page that is generated from it.
#include "core/commands/help.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <iomanip>
#include <sstream>

#include "core/base/format.h"
#include "core/commands/commands.h"
#include "tests/support/cib_builder.h"

namespace mainstay::cli {
namespace {

constexpr const char* kCommandReference = MAINSTAY_SOURCE_DIR "/docs/reference/commands.md";

/// `owner` is the command that has the help and the options: for a verb, the command above it.
using CommandVisitor =
    std::function<void(const Command& command, const Command& owner, const Strings& path)>;

void visit_listed(CommandList list, const Command* owner, const Strings& above,
                  const CommandVisitor& visit) {
  for (const Command& command : list) {
    if (command.unlisted) {
      continue;
    }
    Strings path = above;
    path.push_back(names_of(command).front());
    const Command& own = owner == nullptr ? command : *owner;
    visit(command, own, path);
    visit_listed(command.commands, nullptr, path, visit);
    visit_listed(command.verbs, &own, path, visit);
  }
}

/// Splits an example as a shell does, and sorts the words after `path` into options and arguments.
Result<CommandArgs> parse_example(const std::string& example, const Command& owner,
                                  const Strings& path) {
  std::istringstream text(
      example.substr(example.find(join(path, " "), 8) + join(path, " ").size()));
  CommandArgs parsed;
  for (std::string word; text >> std::quoted(word, '\'');) {
    const std::string name = word.substr(0, word.find('='));
    if (!word.starts_with("--")) {
      parsed.args.push_back(word);
      continue;
    }
    if (name == "--force" || name == "--plan" || (name == "--wait" && owner.can_wait)) {
      continue;
    }
    const auto option = std::ranges::find_if(owner.options, [&](const OptionSpec& each) {
      return ("," + std::string(each.names) + ",").find("," + name + ",") != std::string::npos;
    });
    if (option == owner.options.end()) {
      return fail(Errc::invalid_input, "unknown option " + name);
    }
    std::string value = name == word ? "true" : word.substr(name.size() + 1);
    if (name == word && option->kind != OptionSpec::Kind::flag) {
      text >> std::quoted(value, '\'');
    }
    parsed.options[name.substr(2)] = value;
  }
  return parsed;
}

TEST(Help, HasAValidExampleForEachCommand) {
  const test::Cib cib{.nodes = test::nodes(2),
                      .resources = {test::primitive("scsi-fence", "stonith:fence_scsi")}};
  const Snapshot cluster{.cib = cib.document()};
  visit_listed(commands(), nullptr, {},
               [&](const Command& command, const Command& owner, const Strings& path) {
                 const Strings examples = examples_of(command, path);
                 EXPECT_TRUE(!command.run.is_set || !examples.empty()) << join(path, " ");
                 for (const std::string& example : examples) {
                   EXPECT_THAT(example, testing::StartsWith("mainstay "));
                   const auto parsed = parse_example(example, owner, path);
                   EXPECT_TRUE(parsed) << example << ": " << parsed.error().context;
                   if (parsed && command.run.pure != nullptr && command.commands.empty() &&
                       path[0] != "help") {
                     const auto result = command.run.pure(cluster, *parsed);
                     EXPECT_TRUE(result || !is_usage_error(result.error()))
                         << example << ": " << result.error().context;
                   }
                 }
               });
}

TEST(Help, GroupsTheCommandsOfLargeGroups) {
  EXPECT_THAT(help_text({}), testing::HasSubstr("\nStatus and history:\n  status "));
  for (const char* group : {"resource", "cluster", "stonith"}) {
    EXPECT_THAT(help_text({group}), testing::Not(testing::HasSubstr("\nCommands:"))) << group;
  }
}

std::string help_block(const Strings& path) {
  const std::string help = help_text(path);
  return "```text\n" + help.substr(0, help.rfind("\nRun 'mainstay --help'")) + "```\n";
}

TEST(Help, IsInTheManual) {
  std::string page =
      "# Command reference\n\n"
      "This page is generated from the program, and has the text of `mainstay COMMAND --help` for "
      "each command.\n"
      "mainstay(8) lists the exit codes. [Compatibility](compatibility.md) lists the differences "
      "from pcs.\n\n" +
      help_block({});
  visit_listed(commands(), nullptr, {},
               [&](const Command& command, const Command& owner, const Strings& path) {
                 if (&command == &owner) {
                   page += formatted("\n{} mainstay {}\n\n{}", path.size() == 1 ? "##" : "###",
                                     join(path, " "), help_block(path));
                 }
               });
  if (std::getenv("MAINSTAY_WRITE_MANUAL") != nullptr) {  // NOLINT(concurrency-mt-unsafe)
    std::ofstream(kCommandReference) << page;
  }
  std::ostringstream written;
  written << std::ifstream(kCommandReference).rdbuf();
  EXPECT_TRUE(written.str() == page) << "regenerate docs/reference/commands.md: "
                                        "MAINSTAY_WRITE_MANUAL=1 unit_cli --gtest_filter='Help.*'";
}

}  // namespace
}  // namespace mainstay::cli
