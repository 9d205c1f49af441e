// SPDX-License-Identifier: Apache-2.0
// `mainstay simulate` and `plan`: what the scheduler does with a file, and what it would do.
#include <iostream>

#include <pugixml.hpp>

#include "core/cli/commands/bodies.h"
#include "core/cli/commands/simulate.h"
#include "core/cli/context/cib_file.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

int simulate(const Invocation& invocation) {
  const SimulateOptions options{.file = invocation.value_of("xml-file"),
                                .time = invocation.value_of("set-datetime"),
                                .json = invocation.has("json"),
                                .scores = invocation.has("show-scores"),
                                .graph_file = invocation.value_of("save-graph"),
                                .output_file = invocation.value_of("save-output"),
                                .execute = invocation.has("simulate")};
  return run_simulate(options, std::cout, std::cerr);
}

/// Another configuration for the same cluster: the status stays.
Status replace_configuration(pugi::xml_document& cib, const std::string& path) {
  const auto read = read_cib_file(path);
  if (!read) {
    return read.error();
  }
  pugi::xml_node root = cib.child("cib");
  root.remove_child("configuration");
  root.prepend_copy(read->root().child("configuration"));
  return Done{};
}

int plan(const Invocation& invocation) {
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  pugi::xml_document cib;  // to be changed at will
  cib.append_copy(snapshot->cib.root());
  const LocalTime now = cib_edit::moment_of(*snapshot);
  const auto before = scheduler::read_cluster_state(cib.child("cib"), now);
  if (!before) {
    return print_error(before.error());
  }
  if (const std::string file = invocation.value_of("cib"); !file.empty()) {
    if (const Status replaced = replace_configuration(cib, file); !replaced) {
      return print_error(replaced.error());
    }
  }
  const report::Assumptions assumptions{.standby = invocation.value_of("standby"),
                                        .node_down = invocation.value_of("node-down"),
                                        .failure = invocation.value_of("fail"),
                                        .quorum = invocation.value_of("quorum")};
  if (const Status assumed = report::assume(cib.child("cib"), assumptions); !assumed) {
    return print_error(assumed.error());
  }
  const auto text = invocation.has("json") ? report::plan_json(*before, cib.child("cib"), now)
                                           : report::plan_text(*before, cib.child("cib"), now);
  if (!text) {
    return print_error(text.error());
  }
  print(*text);
  return kDone;
}

}  // namespace

std::span<const NamedBody> plan_bodies() {
  static constexpr auto kBodies =
      std::to_array<NamedBody>({{"simulate", simulate}, {"plan", plan}});
  return kBodies;
}

}  // namespace mainstay::cli
