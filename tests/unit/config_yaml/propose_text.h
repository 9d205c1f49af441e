// SPDX-License-Identifier: Apache-2.0
// Proposals without installed agents. tests/component/config_file_test.py uses the real agents.
#pragma once

#include <string>

#include "core/config_yaml/export.h"
#include "core/config_yaml/proposal.h"

namespace mainstay::config_yaml {

/// The value of {env: NAME} is NAME.
inline Result<Proposal> propose_text(const cib::Document& cib, const std::string& text,
                                     const ProposalOptions& options = {.force = true,
                                                                       .may_add_nodes = true}) {
  const Result<agent::AgentInfo> metadata =
      agent::AgentInfo{.parameters = {{.name = "password"}, {.name = "state"}}};
  const auto file =
      import_file(text, "f", [](const std::string&, const std::string& name) { return name; });
  const auto lookup = [&](const model::AgentName&) -> const auto& {
    return metadata;
  };
  return file ? propose(cib, *file, lookup, options) : file.error();
}

inline std::string exported(const cib::Document& cib, View view = View::configuration) {
  return yaml_text(export_configuration(cib, view));
}

}  // namespace mainstay::config_yaml
