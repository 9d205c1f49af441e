// SPDX-License-Identifier: Apache-2.0
// crm_resource: its options; the last action that is named counts.
#include "core/crm_tools/crm_resource.h"

#include <algorithm>

#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

void add_action(Grammar app, const ResourceAction& action, const ResourceAction*& chosen,
                std::string& subject) {
  const auto choose = [&chosen, &action] { chosen = &action; };
  if (!action.has_subject) {
    app.add_flag(action.names, choose, action.text);
    return;
  }
  const OptionRule option = app.add_option(
      action.names,
      [choose, &subject](const std::string& value) {
        choose();
        subject = value;
      },
      action.text);
  if (action.may_lack_subject) {
    option.value_is_optional();
  }
}

void add_details(Run& run, ResourceRequest& request) {
  const Grammar app = run.grammar();
  app.add_option("-r,--resource", request.resource, "Resource ID");
  app.add_option("-N,-H,--node,--host-uname", request.node, "Node name");
  app.add_option("-v,--parameter-value", request.value, "Value for --set-parameter");
  app.add_flag("-m,--meta", request.meta, "Operate on a meta attribute instead of a parameter");
  app.add_flag("-z,--utilization", request.utilization,
               "Operate on a utilization attribute instead of a parameter");
  app.add_flag("--element", request.on_element,
               "Operate on an XML attribute of the resource instead of a parameter");
  app.add_option("-u,--lifetime", request.lifetime,
                 "With --move or --ban: lifetime of the constraint, for example PT5M or P1D");
  app.add_flag("--promoted,--master", request.promoted,
               "With --move or --ban: apply only to the promoted role");
  app.add_flag("-e,--expired", request.expired, "With --clear: remove only expired constraints");
  app.add_option("-T,--timeout", request.timeout, "With --wait or --restart: timeout in seconds");
  app.add_flag("-f,--force", request.force, "Override checks");
  app.add_flag("--recursive", request.recursive,
               "With --constraints: also show the constraints of colocated resources");
  app.add_option("-s,--set-name", request.set_id, "ID of the attribute set");
  app.add_option("-i,--nvpair", request.pair_id, "ID of the parameter (nvpair)");
  app.add_option("-t,--resource-type", request.element,
                 "With --delete: type of the resource, such as primitive, group or clone");
  app.add_option("-n,--operation", request.operation,
                 "With --cleanup: clear only failures of this operation");
  app.add_option("-I,--interval", request.interval, "With --cleanup: interval of the operation");
  app.add_option("--class", request.agent.standard, "With --validate: class of the agent");
  app.add_option("--provider", request.agent.provider, "With --validate: provider of the agent");
  app.add_option("--agent", request.agent.type, "With --validate: name of the agent");
  app.add_option(
         "--option",
         [&request](const std::string& pair) {
           const std::size_t equals = std::min(pair.find('='), pair.size());
           request.parameters[pair.substr(0, equals)] =
               pair.substr(std::min(equals + 1, pair.size()));
         },
         "With --validate: a parameter as NAME=VALUE")
      .may_repeat();
  app.add_words(request.args, "With --digests: NAME=VALUE overrides a configured parameter");
  app.add_flag(
      "--all", [] {}, "Accepted for compatibility; has no effect");
  app.add_flag("-Q,--quiet", run.quiet, "Print only the value");
}

/// Empty if the options fit the action.
std::string usage_fault(const ResourceAction& action, const ResourceRequest& request) {
  if (action.of_resource && request.resource.empty()) {
    return "Must supply a resource id with -r";
  }
  const model::AgentName& agent = request.agent;
  if (!request.resource.empty() && !(agent.standard + agent.provider + agent.type).empty()) {
    return "--resource cannot be used with --class, --agent and --provider";
  }
  const bool is_listing = &action == query_actions().data();
  return is_listing && !request.args.empty() ? "unexpected arguments: " + join(request.args, " ") +
                                                   ". Use --help for usage information"
                                             : "";
}

}  // namespace

int crm_resource(int argc, char** argv) {
  Run run("crm_resource");
  ResourceRequest request;
  const ResourceAction* chosen = nullptr;
  for (const auto topic :
       {query_actions(), attribute_actions(), change_actions(), agent_actions()}) {
    for (const ResourceAction& action : topic) {
      add_action(run.grammar(), action, chosen, request.subject);
    }
  }
  add_details(run, request);
  run.offer_xml();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (chosen == nullptr) {
    chosen = query_actions().data();  // the list
  }
  const std::string fault = usage_fault(*chosen, request);
  return run.end(fault.empty() ? chosen->run(run, request) : run.print_error(kUsage, fault));
}

}  // namespace mainstay::cli::crm
