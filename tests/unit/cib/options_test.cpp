// SPDX-License-Identifier: Apache-2.0
// The table of options, and the manual that is made of it.
#include "core/cib/options.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <set>

#include "core/base/format.h"

namespace mainstay::cib {
namespace {

constexpr const char* kManual = MAINSTAY_SOURCE_DIR "/docs/reference/options.md";

std::string values_of(const Option& option) {
  std::string text;
  for (const std::string_view word : words_of(option.kind)) {
    text += (text.empty() ? "" : ", ") + std::string(word);
  }
  return text.empty() ? name_of(option.kind) : text;
}

std::string row(const Option& option) {
  const std::string alias = option.older.empty() ? "" : formatted(" (alias: `{}`)", option.older);
  return formatted("| `{}`{} | {} | {} | {}. |\n", option.name, alias, values_of(option),
                   option.fallback, option.text);
}

std::string section(const std::string& heading, const std::string& how, OptionOwner owner) {
  std::string text =
      formatted("\n## {}\n\n{}\n\n| Option | Values | Default | Description |\n|---|---|---|---|\n",
                heading, how);
  std::string unused;
  for (const Option& option : options_of(owner)) {
    if (option.reader == ReadBy::nobody) {
      unused += formatted("- `{}`\n", option.name);
    } else {
      text += row(option);
    }
  }
  return unused.empty() ? text
                        : text +
                              "\nThe following options are accepted for compatibility with "
                              "Pacemaker and have no effect:\n\n" +
                              unused;
}

constexpr const char* kIntroduction = R"(# Configuration options

This page lists the cluster properties, resource meta attributes, operation options and node
attributes that mainstay recognizes. For the parameters of an agent, run
`mainstay resource describe AGENT`.

- A **time** is a number with a unit (`500ms`, `10s`, `2min`, `1h`) or an ISO 8601 duration. A
  number without a unit is in seconds.
- A **score** is an integer, `INFINITY` or `-INFINITY`.
- An **alias** is another name for the same option, such as `stonith-enabled` for
  `fencing-enabled`. If both names are set, the alias is ignored.

## Effective values

If an option is set in several places, the first value in this order is effective:

1. For a node: the transient attribute, and then the permanent one.
2. For a resource: its own and its template's sets, those of its group or clone, and then the defaults.
3. Among the sets of one owner: `cib-bootstrap-options`, then the highest score, and then the last
   set. A set counts only while its rule holds. Rules use the time zone of the DC, and commands use
   that of their host.

A command that sets a value writes it to the owner's first set without a rule. It also updates the
alias, and the owner's other such sets that have the option. If a rule, an `id-ref`, a transient
attribute, a member or a parent still overrides the value, the command fails, changes nothing and
names that setting.

- `--force` accepts an overridden value of a group, a clone or the defaults, with a warning.
- `resource enable` and `resource manage` remove the option. They set it if the resource would then
  inherit another value from the defaults or a template.
- A change of a set also applies to the elements that refer to it by `id-ref`. The command names them.
- If only some members of a group, or only some nodes, override the value, the command prints a
  warning instead. `target-role=Stopped`, `is-managed=false` and `maintenance=true` must reach every
  member.
- A set of defaults with a rule or a score is accepted even if another set overrides it.
- `apply` fails only for a value that it would change, and not with `--force`, so that an export can
  always be restored.
- `crm_attribute`, `crm_resource` and `cibadmin` change one set or lifetime, as in Pacemaker. Without
  `mainstay-pacemaker-compat`, they are in `/usr/libexec/mainstay/crm`.

<!-- Generated from core/cib/options.cpp by tests/unit/cib/options_test.cpp. Do not edit. -->
)";

std::string manual() {
  return kIntroduction +
         section("Cluster properties",
                 "Cluster properties apply to the whole cluster. To set one:\n\n"
                 "    mainstay property set NAME=VALUE",
                 OptionOwner::cluster) +
         section("Resource meta attributes",
                 "Meta attributes control how the cluster manages a resource. To set one for a "
                 "resource, or as the default for all resources:\n\n"
                 "    mainstay resource meta ID NAME=VALUE\n"
                 "    mainstay resource defaults NAME=VALUE",
                 OptionOwner::resource) +
         section("Operation options",
                 "To add an operation with options to a resource, or to set a default for all "
                 "operations:\n\n"
                 "    mainstay resource op add ID OPERATION NAME=VALUE\n"
                 "    mainstay resource op defaults NAME=VALUE",
                 OptionOwner::operation) +
         section("Node attributes",
                 "These node attributes have a special meaning to the cluster. To set one:\n\n"
                 "    mainstay node attribute NODE NAME=VALUE",
                 OptionOwner::node);
}

TEST(Options, HaveDefaultsThatTheyWouldAccept) {
  for (const Option& option : options()) {
    EXPECT_TRUE(option.fallback.empty() || fits(option.kind, option.fallback)) << option.name;
    EXPECT_FALSE(option.text.empty() || option.text.ends_with('.')) << option.name;
  }
}

TEST(Options, AreFoundByEachOfTheirNamesAndOnlyOnce) {
  std::set<std::pair<OptionOwner, std::string_view>> names;
  for (const Option& option : options()) {
    EXPECT_TRUE(names.emplace(option.owner, option.name).second) << option.name;
    EXPECT_EQ(find_option(option.owner, option.name), &option);
    if (!option.older.empty()) {
      EXPECT_TRUE(names.emplace(option.owner, option.older).second) << option.older;
      EXPECT_EQ(find_option(option.owner, option.older), &option);
    }
  }
  EXPECT_EQ(find_option(OptionOwner::node, "batch-limit"), nullptr);
}

TEST(Options, StandInTheManual) {
  if (std::getenv("MAINSTAY_WRITE_MANUAL") != nullptr) {  // NOLINT(concurrency-mt-unsafe)
    std::ofstream(kManual) << manual();
  }
  std::ifstream file(kManual);
  const std::string written((std::istreambuf_iterator<char>(file)), {});
  EXPECT_EQ(written, manual()) << "regenerate docs/reference/options.md: MAINSTAY_WRITE_MANUAL=1 "
                                  "unit_cib --gtest_filter='Options.*'";
}

}  // namespace
}  // namespace mainstay::cib
