// SPDX-License-Identifier: Apache-2.0
// crm_resource: its options; the last action that is named counts.
#include "core/cli/crm/crm_resource.h"

#include <algorithm>

#include "core/cli/crm/tool.h"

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
  app.add_option("-r,--resource", request.resource, "The resource");
  app.add_option("-N,-H,--node,--host-uname", request.node, "The node");
  app.add_option("-v,--parameter-value", request.value, "What to set a parameter to");
  app.add_flag("-m,--meta", request.meta, "The parameter is a meta attribute");
  app.add_flag("-z,--utilization", request.utilization,
               "The parameter is what the resource uses of its node");
  app.add_option("-u,--lifetime", request.lifetime, "How long --move and --ban count: PT5M, P1D");
  app.add_flag("--promoted,--master", request.promoted, "--move, --ban: only what is promoted");
  app.add_flag("-e,--expired", request.expired, "--clear: only what has outlived its lifetime");
  app.add_option("-T,--timeout", request.timeout, "How long --wait and --restart wait, in seconds");
  app.add_flag("-f,--force", request.force, "Override checks");
  app.add_flag("--recursive", request.recursive, "--constraints: of what is colocated, too");
  app.add_option("-s,--set-name", request.set_id, "The set of parameters with this id");
  app.add_option("-i,--nvpair", request.pair_id, "The parameter with this id");
  app.add_option("-t,--resource-type", request.element, "--delete: primitive, group, clone, …");
  app.add_option("-n,--operation", request.operation, "--cleanup: only failures of this operation");
  app.add_option("-I,--interval", request.interval, "--cleanup: and of this interval");
  app.add_option("--class", request.agent.standard, "--validate: of this agent");
  app.add_option("--provider", request.agent.provider, "--validate: of this provider");
  app.add_option("--agent", request.agent.type, "--validate: this agent");
  app.add_option(
         "--option",
         [&request](const std::string& pair) {
           const std::size_t equals = std::min(pair.find('='), pair.size());
           request.parameters[pair.substr(0, equals)] =
               pair.substr(std::min(equals + 1, pair.size()));
         },
         "--validate: NAME=VALUE")
      .may_repeat();
  app.add_words(request.args, "--digests: NAME=VALUE instead of what is configured");
  app.add_flag("-Q,--quiet", run.quiet, "Print the value alone");
}

}  // namespace

int crm_resource(int argc, char** argv) {
  Run run("crm_resource");
  ResourceRequest request;
  const ResourceAction* chosen = nullptr;
  for (const auto topic : {query_actions(), change_actions(), agent_actions()}) {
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
  return run.end(chosen->of_resource && request.resource.empty()
                     ? run.print_error(kUsage, "Must supply a resource id with -r")
                     : chosen->run(run, request));
}

}  // namespace mainstay::cli::crm
