// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/daemon_metadata.h"

#include "core/cib_edit/fencing_levels.h"

namespace mainstay::cli::crm {
namespace {

agent::ParameterInfo parameter(const cib::Option& option, std::string_view name) {
  using cib::ValueKind;
  const auto args = cib::words_of(option.kind);
  const bool is_number = option.kind == ValueKind::count || option.kind == ValueKind::score;
  return {.name = std::string(name),
          .type = is_number ? "integer" : cib::name_of(option.kind),  // which INFINITY is, too
          .default_value = std::string(option.fallback),
          .shortdesc = std::string(option.text),
          .longdesc = std::string(option.text) +
                      (option.reader == cib::ReadBy::nobody ? " (has no effect in mainstay)" : ""),
          .options = {args.begin(), args.end()}};
}

}  // namespace

std::vector<agent::ParameterInfo> parameters_for(const cib::Option& option) {
  std::vector<agent::ParameterInfo> parameters = {parameter(option, option.name)};
  if (!option.older.empty()) {
    parameters.push_back(parameter(option, option.older));
  }
  return parameters;
}

agent::AgentInfo fencing_parameters(const std::string& name) {
  agent::AgentInfo info = cib_edit::as_device(
      {.type = name,
       .version = "1.0",
       .shortdesc = "Parameters of all fencing devices",
       .longdesc = "Parameters that mainstayd accepts for all fencing devices"});
  for (agent::ParameterInfo& parameter : info.parameters) {
    parameter.type = "string";
  }
  return info;
}

std::string daemon_metadata(const std::string& daemon) {
  if (daemon == "pacemaker-fenced") {
    return agent::metadata_xml(fencing_parameters(daemon));
  }
  const cib::ReadBy reader = daemon == "pacemaker-schedulerd" ? cib::ReadBy::scheduler
                             : daemon == "pacemaker-controld" ? cib::ReadBy::controller
                                                              : cib::ReadBy::nobody;
  agent::AgentInfo info{.type = daemon,
                        .version = "1.0",
                        .shortdesc = "Cluster options",
                        .longdesc = "Cluster options that mainstayd accepts"};
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    if (option.reader != reader) {
      continue;
    }
    const auto parameters = parameters_for(option);
    info.parameters.insert(info.parameters.end(), parameters.begin(), parameters.end());
  }
  return agent::metadata_xml(info);
}

}  // namespace mainstay::cli::crm
