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

void add_details(Run& run, ResourceRequest& asked) {
  const Grammar app = run.grammar();
  app.add_option("-r,--resource", asked.resource, "The resource");
  app.add_option("-N,-H,--node,--host-uname", asked.node, "The node");
  app.add_option("-v,--parameter-value", asked.value, "What to set a parameter to");
  app.add_flag("-m,--meta", asked.meta, "The parameter is a meta attribute");
  app.add_flag("-z,--utilization", asked.utilization,
               "The parameter is what the resource uses of its node");
  app.add_option("-u,--lifetime", asked.lifetime, "How long --move and --ban count: PT5M, P1D");
  app.add_flag("--promoted,--master", asked.promoted, "--move, --ban: only what is promoted");
  app.add_flag("-e,--expired", asked.expired, "--clear: only what has outlived its lifetime");
  app.add_option("-T,--timeout", asked.timeout, "How long --wait and --restart wait, in seconds");
  app.add_flag("-f,--force", asked.force, "Override checks");
  app.add_flag("--recursive", asked.recursive, "--constraints: of what is colocated, too");
  app.add_option("-s,--set-name", asked.set_id, "The set of parameters with this id");
  app.add_option("-i,--nvpair", asked.pair_id, "The parameter with this id");
  app.add_option("-t,--resource-type", asked.element, "--delete: primitive, group, clone, …");
  app.add_option("-n,--operation", asked.operation, "--cleanup: only failures of this operation");
  app.add_option("-I,--interval", asked.interval, "--cleanup: and of this interval");
  app.add_option("--class", asked.agent.standard, "--validate: of this agent");
  app.add_option("--provider", asked.agent.provider, "--validate: of this provider");
  app.add_option("--agent", asked.agent.type, "--validate: this agent");
  app.add_option(
         "--option",
         [&asked](const std::string& pair) {
           const std::size_t equals = std::min(pair.find('='), pair.size());
           asked.parameters[pair.substr(0, equals)] =
               pair.substr(std::min(equals + 1, pair.size()));
         },
         "--validate: NAME=VALUE")
      .may_repeat();
  app.add_words(asked.words, "--digests: NAME=VALUE instead of what is configured");
  app.add_flag("-Q,--quiet", run.quiet, "Print the value alone");
}

}  // namespace

int crm_resource(int argc, char** argv) {
  Run run("crm_resource");
  ResourceRequest asked;
  const ResourceAction* chosen = nullptr;
  for (const auto topic : {query_actions(), change_actions(), agent_actions()}) {
    for (const ResourceAction& action : topic) {
      add_action(run.grammar(), action, chosen, asked.subject);
    }
  }
  add_details(run, asked);
  run.offer_xml();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (chosen == nullptr) {
    chosen = query_actions().data();  // the list
  }
  return run.end(chosen->of_resource && asked.resource.empty()
                     ? run.print_error(kUsage, "Must supply a resource id with -r")
                     : chosen->run(run, asked));
}

}  // namespace mainstay::cli::crm
