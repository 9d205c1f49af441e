// SPDX-License-Identifier: Apache-2.0
// crm_resource: the agents of this host.
#include <algorithm>
#include <array>
#include <set>

#include "core/base/format.h"
#include "core/base/own_program.h"
#include "core/base/process.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/client/agent_descriptions.h"
#include "core/crm_tools/crm_resource.h"
#include "core/crm_tools/option_lists.h"

namespace mainstay::cli::crm {
namespace {

AgentDescriptions agents_here() {
  return AgentDescriptions(libexec_program("mainstay-agent-host"));
}

/// Without those that other clusters do not have: a type alone is to name one agent.
Result<std::vector<model::AgentName>> known_agents() {
  const auto texts = agents_here().list();
  if (!texts) {
    return texts.error();
  }
  std::vector<model::AgentName> names;
  for (const std::string& text : *texts) {
    auto name = model::AgentName::parse(text);
    if (name && name->provider != "mainstay") {
      names.push_back(std::move(*name));
    }
  }
  return names;
}

/// The distinct results of `part` for all agents, without empty ones.
template <class Part>
Result<Strings> parts_of_agents(Part part) {
  const auto names = known_agents();
  if (!names) {
    return names.error();
  }
  std::set<std::string> parts;
  for (const model::AgentName& name : *names) {
    parts.insert(part(name));
  }
  parts.erase("");
  return Strings(parts.begin(), parts.end());
}

/// In XML, an element `list` with one `item` for each. An empty list is an error.
int write_output(Run& run, const Result<Strings>& args, const char* list,
                 const report::XmlLines::Attributes& attributes, const char* item, int code_of_none,
                 const std::string& problem) {
  if (!args) {
    return run.print_error(args.error());
  }
  if (args->empty()) {
    return run.print_error(code_of_none, problem);
  }
  if (run.as_xml()) {
    run.xml().open(list, attributes);
  }
  for (const std::string& word : *args) {
    run.print(word + "\n");
    if (run.as_xml()) {
      run.xml().add_text(item, word);
    }
  }
  if (run.as_xml()) {
    run.xml().close();
  }
  return kOk;
}

int list_standards(Run& run, const ResourceRequest& /*asked*/) {
  const auto args = parts_of_agents([](const model::AgentName& name) { return name.standard; });
  const std::string count = std::to_string(args ? args->size() : 0);
  return write_output(run, args, "list", {{"name", "standards"}, {"count", count}}, "item", kNoSuch,
                      "No standards found");
}

int list_ocf_providers(Run& run, const ResourceRequest& /*asked*/) {
  return write_output(
      run, parts_of_agents([](const model::AgentName& name) { return name.provider; }), "providers",
      {{"standard", "ocf"}}, "provider", kNoSuch, "No OCF providers found");
}

int list_ocf_alternatives(Run& run, const ResourceRequest& request) {
  const auto args = parts_of_agents([&](const model::AgentName& name) {
    return name.type == request.subject ? name.provider : std::string();
  });
  return write_output(run, args, "providers", {{"for", request.subject}}, "provider", kNoSuch,
                      "No OCF providers found for " + request.subject);
}

/// Of a class, or of a class and a provider.
int list_agents_of(Run& run, const ResourceRequest& request) {
  const std::size_t colon = std::min(request.subject.find(':'), request.subject.size());
  const std::string standard = request.subject.substr(0, colon);
  const std::string provider = request.subject.substr(std::min(colon + 1, request.subject.size()));
  const auto args = parts_of_agents([&](const model::AgentName& name) {
    const bool fits = name.standard == standard && (provider.empty() || name.provider == provider);
    return fits ? name.type : std::string();
  });
  report::XmlLines::Attributes attributes = {{"standard", standard}};
  if (!provider.empty()) {
    attributes.emplace_back("provider", provider);
  }
  return write_output(run, args, "agents", attributes, "agent", kError,
                      formatted("No agents found for standard '{}'{}", standard,
                                provider.empty() ? "" : formatted(" and provider '{}'", provider)));
}

/// Clients hold the description against a schema that has no other types.
std::string known_type(const std::string& type) {
  constexpr std::array<std::string_view, 6> kKnown = {"boolean", "integer", "percentage",
                                                      "select",  "string",  "time"};
  if (std::ranges::contains(kKnown, type)) {
    return type;
  }
  return type == "second" ? "time" : "string";
}

/// The cluster supplies the action and the target, and starts and stops the device.
void adapt_fence_agent(agent::AgentInfo& info) {
  info.actions = cib_edit::as_device(info).actions;
  for (agent::ParameterInfo& parameter : info.parameters) {
    parameter.required &= !cib::is_one_of(parameter.name, {"action", "plug", "port"});
  }
}

int list_options(Run& run, const ResourceRequest& request) {
  if (request.subject != "primitive" && request.subject != "fencing") {
    return run.print_error(kUsage, "--list-options must be primitive or fencing");
  }
  print_options(run, request.subject == "fencing" ? OptionList::fencing : OptionList::primitive);
  return kOk;
}

int show_metadata(Run& run, const ResourceRequest& request) {
  const auto name = model::AgentName::parse(request.subject);
  auto info = name ? agents_here().metadata(*name) : name.error();
  if (!info) {
    return run.print_error(kNoSuch, info.error().context);
  }
  for (agent::ParameterInfo& parameter : info->parameters) {
    parameter.type = known_type(parameter.type);
  }
  if (name->standard == "stonith") {
    adapt_fence_agent(*info);
  }
  const std::string xml = agent::metadata_xml(*info);
  if (run.as_xml()) {
    run.xml().add_text("metadata", xml);
  }
  run.print(xml);
  return kOk;
}

}  // namespace

std::span<const ResourceAction> agent_actions() {
  static constexpr auto kActions = std::to_array<ResourceAction>(
      {{"--list-standards", "List the agent classes", list_standards},
       {"--list-ocf-providers", "List the OCF providers", list_ocf_providers},
       {"--list-ocf-alternatives", "List the providers of this OCF agent", list_ocf_alternatives,
        true},
       {"--list-agents", "List the agents of CLASS[:PROVIDER]", list_agents_of, true},
       {"--list-options", "List the options of this type: primitive or fencing", list_options,
        true},
       {"--show-metadata", "Show the metadata of CLASS[:PROVIDER]:AGENT", show_metadata, true}});
  return kActions;
}

}  // namespace mainstay::cli::crm
