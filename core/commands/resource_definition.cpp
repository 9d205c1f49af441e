// SPDX-License-Identifier: Apache-2.0
// `mainstay resource create` and `update`, which query the agent; `status` and `latency`.

#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/resources.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/commands/resource_status.h"
#include "core/hosts/remote_hosts.h"
#include "core/model/operation.h"
#include "core/model/operation_codes.h"
#include "core/report/config/resource_text.h"

namespace mainstay::cli {
namespace {

/// The description, or nothing with a warning when --force allows to go on without.
Result<std::optional<agent::AgentInfo>> described(const Invocation& invocation,
                                                  const model::AgentName& name,
                                                  const std::optional<Options>& parameters = {}) {
  auto info = parameters ? invocation.agents().describe(name, *parameters)
                         : invocation.agents().describe(name);
  if (info) {
    return std::optional(*info);
  }
  if (!invocation.force) {
    Error error = info.error();
    // The agent may be installed only on other nodes.
    error.context += error.context.ends_with('?') ? " If not, use --force to override"
                                                  : ", use --force to override";
    return error;
  }
  print_warning(info.error().context);
  return std::optional<agent::AgentInfo>();
}

Result<CibChange> with_warnings(Result<CibChange> change, const Strings& warnings) {
  if (change) {
    change->warnings.insert(change->warnings.end(), warnings.begin(), warnings.end());
  }
  return change;
}

/// `build` with the verdict of the agent on the resource `id`. The agent runs once: a slow
/// validation on every rebuild would lose every race against other writers.
ChangeBuilder validated(const Invocation& invocation, const std::string& id,
                        const std::optional<agent::AgentInfo>& info, ChangeBuilder build,
                        TestHost* host = nullptr) {
  if (!info || !agent::has_action(*info, "validate-all")) {
    return build;
  }
  return
      [&invocation, id, host, build = std::move(build), verdict = std::optional<Result<Strings>>()](
          const Snapshot& at) mutable -> Result<CibChange> {
        auto change = build(at);
        if (!change) {
          return change;
        }
        if (!verdict) {
          verdict = judged_by_agent(invocation, at.cib, change->edits, id, host);
        }
        return *verdict ? with_warnings(std::move(change), **verdict) : verdict->error();
      };
}

int create_resource(const Invocation& invocation) {
  auto arguments = cib_edit::parse_create(invocation.args, invocation.has("future"));
  if (!arguments) {
    return print_usage_error(arguments.error().context);
  }
  if (arguments->group.empty()) {
    arguments->group = invocation.value_of("group");
    arguments->before = invocation.value_of("before");
    arguments->after = invocation.value_of("after");
  } else if (invocation.has("group") || invocation.has("before") || invocation.has("after")) {
    return print_usage_error("'group' cannot be combined with --group, --before or --after");
  }
  arguments->disabled = invocation.has("disabled");
  arguments->no_default_ops = invocation.has("no-default-ops");
  arguments->force = invocation.force;
  auto name = invocation.agents().complete(arguments->agent);
  if (!name && arguments->id.contains(':')) {
    name = fail(Errc::not_found,
                formatted("Unable to find agent '{0}'. Write the ID before the agent: {0} {1}",
                          arguments->agent, arguments->id));
  }
  const auto host =
      name ? start_validation_host(invocation, *name, arguments->parameters) : nullptr;
  const auto snapshot = invocation.cib().load();
  if (!snapshot || !name) {
    return print_error(snapshot ? name.error() : snapshot.error());
  }
  if (name->text() != arguments->agent) {
    print_notice("Assumed agent name '" + name->text() + "' (deduced from '" + arguments->agent +
                 "')");
  }
  const auto info = described(invocation, *name, arguments->parameters);
  if (!info) {
    return print_error(info.error());
  }
  if (!arguments->bundle.empty()) {
    provide_cluster_secret(invocation);
  }
  const auto create = [&](const Snapshot& at) {
    return cib_edit::create_resource(at.cib, *arguments, *name, *info);
  };
  return execute(invocation, *snapshot,
                 validated(invocation, arguments->id, *info, create, host.get()));
}

bool is_true(const Options& meta, const char* name) {
  return meta.contains(name) && cib::parse_boolean(meta.at(name)).value_or(false);
}

/// A sentence for each primitive in `id` whose agent cannot promote. Only OCF agents can. One that
/// is not installed on this node may be able to.
Strings promotion_problems(const Invocation& invocation, const cib::Document& cib,
                           const std::string& id) {
  Strings problems;
  for (const pugi::xml_node primitive : cib_edit::primitives_of(cib_edit::find_resource(cib, id))) {
    const model::AgentName name = cib_edit::agent_of(primitive);
    const auto info = invocation.agents().describe(name);
    if (info ? !agent::has_action(*info, "promote") : name.standard != "ocf") {
      problems.push_back(cib_edit::cannot_promote(name.text(), cib_edit::id_of(primitive)));
    }
  }
  return problems;
}

int update_resource(const Invocation& invocation) {
  Strings args = invocation.args;
  if (args.empty()) {
    return print_usage_error("'resource update' requires a resource ID and at least one change");
  }
  if (args.front().contains('=')) {
    return print_usage_error("'resource update' requires the resource ID before the changes");
  }
  if (args.size() == 1) {
    print_warning("no change was specified");
  }
  args.insert(args.begin() + 1, "-");
  auto arguments = cib_edit::parse_create(args);
  if (!arguments) {
    return print_usage_error(arguments.error().context);
  }
  if (arguments->clone) {
    return print_usage_error(
        "'resource update' accepts only parameters, 'op' and 'meta'. To clone a resource, use "
        "'mainstay resource clone'");
  }
  arguments->force = invocation.force;
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  std::optional<agent::AgentInfo> info;
  const pugi::xml_node primitive = cib_edit::find_resource(snapshot->cib, arguments->id);
  if (const std::string_view kind = primitive.name(); kind == "clone" || kind == "master") {
    if (!arguments->operations.empty()) {
      return print_usage_error("op settings must be changed on base resource, not the clone");
    }
    Options meta = arguments->meta;  // a clone has no parameters
    meta.merge(arguments->parameters);
    const Strings problems = is_true(meta, "promotable")
                                 ? promotion_problems(invocation, snapshot->cib, arguments->id)
                                 : Strings();
    return execute(invocation, *snapshot, [&](const Snapshot& at) {
      return with_warnings(cib_edit::with_overrides_accepted(
                               cib_edit::set_meta(at.cib, {arguments->id}, meta), invocation.force),
                           problems);
    });
  }
  if (primitive && !arguments->parameters.empty()) {
    auto found = described(invocation, cib_edit::agent_of(primitive));
    if (!found) {
      return print_error(found.error());
    }
    info = *found;
  }
  return execute(invocation, *snapshot,
                 validated(invocation, arguments->id, info, [&](const Snapshot& at) {
                   return cib_edit::update_resource(at.cib, *arguments, info);
                 }));
}

int make_clone(const Invocation& invocation, const Result<cib_edit::CloneArguments>& arguments) {
  if (!arguments) {
    return print_usage_error(arguments.error().context);
  }
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const std::string& id = arguments->resource;
  const Strings problems = arguments->promotable || is_true(arguments->meta, "promotable")
                               ? promotion_problems(invocation, snapshot->cib, id)
                               : Strings();
  const bool none_promotes =
      problems.size() == cib_edit::primitives_of(cib_edit::find_resource(snapshot->cib, id)).size();
  return execute(invocation, *snapshot, [&](const Snapshot& at) -> Result<CibChange> {
    auto change = cib_edit::with_overrides_accepted(cib_edit::clone_resource(at.cib, *arguments),
                                                    invocation.force);
    if (change && !problems.empty() && none_promotes && !invocation.force) {
      return fail(Errc::invalid_input, problems.back() + ", use --force to override");
    }
    return with_warnings(std::move(change), problems);
  });
}

int clone(const Invocation& invocation) {
  return make_clone(invocation, cib_edit::parse_clone(invocation.args, false));
}
int promotable(const Invocation& invocation) {
  return make_clone(invocation, cib_edit::parse_clone(invocation.args, true));
}

/// The older word, behind which a clone's id stood first: "master ms_db db master-max=1".
int master(const Invocation& invocation) {
  Strings args = invocation.args;
  if (args.size() > 1 && !args[1].contains('=')) {
    std::swap(args[0], args[1]);
  }
  auto arguments = cib_edit::parse_clone(args, true);
  if (arguments) {
    arguments->is_master = true;
  }
  return make_clone(invocation, arguments);
}

int latency(const Invocation& invocation) {
  const auto times = invocation.cib().monitor_times();
  if (!times) {
    return print_error(times.error());
  }
  print(report::latency_text(*times, invocation.args));
  return kDone;
}

int resource_status(const Invocation& invocation) {
  const auto snapshot = invocation.cib().load_now();
  const auto text = snapshot ? resource_status_text(*snapshot, invocation, report::Which::resources)
                             : snapshot.error();
  print(text.value_or(""));
  return text ? kDone : print_error(text.error());
}

constexpr auto kCreateOptions = std::to_array<OptionSpec>({
    {"--group", "Add the resource to this group, which is created if it does not exist"},
    {"--before", "With --group, insert the resource before this member"},
    {"--after", "With --group, insert the resource after this member"},
    {"--disabled", "Create the resource disabled, so that the cluster does not start it",
     OptionSpec::Kind::flag},
    kNoDefaultOps,
    kAgentValidation,
    {"--future",
     "Accept 'group ID [before|after ID]' instead of --group, and apply all of a 'meta' after "
     "'clone' "
     "or 'promotable' to the clone",
     OptionSpec::Kind::flag},
});

constexpr std::array kCloneOptions = {kFuture};

constexpr std::array kUpdateOptions = {kAgentValidation};

constexpr const char* kCloneSyntax = "RESOURCE|GROUP [CLONE-ID] [meta] [NAME=VALUE]…";

constexpr const char* kStatusText =
    "Show the state of resources and the nodes on which they run\n"
    "ID is a resource or a tag. With node=NODE, only the resources on that node are shown.";

constexpr auto kStatusResourcesCommands = command_table({
    {.names = "resources",
     .text = kStatusText,
     .args = "[ID] [node=NODE]",
     .example = "mainstay status resources\n"
                "mainstay status resources node=node1",
     .run = remote(resource_status),
     .options = kRunningOnly},
});

constexpr auto kResourceDefinitionCommands = command_table({
    with_heading("Status", {.names = "status",
                            .text = kStatusText,
                            .args = "[ID] [node=NODE]",
                            .example = "mainstay resource status\n"
                                       "mainstay resource status Web",
                            .run = remote(resource_status),
                            .options = kRunningOnly}),
    {.names = "latency",
     .text = "Show how long the monitor operations on this node take",
     .args = "[ID]…",
     .example = "mainstay resource latency",
     .run = remote(latency)},
    with_heading(
        "Create, update and delete",
        {.names = "create",
         .text =
             "Create a resource\n"
             "AGENT is CLASS:[PROVIDER:]TYPE, such as ocf:heartbeat:IPaddr2 or systemd:nginx, or "
             "only the type. NAME=VALUE sets a parameter; 'mainstay resource describe AGENT' lists "
             "the parameters. The cluster starts the resource unless you use --disabled.",
         .args = "ID AGENT [NAME=VALUE]… [op OPERATION [NAME=VALUE]…]… [meta NAME=VALUE…] "
                 "[clone|promotable [ID] [NAME=VALUE]… | bundle ID]",
         .example = "mainstay resource create VIP ocf:heartbeat:IPaddr2 ip=192.0.2.10 "
                    "cidr_netmask=24 op monitor interval=10s\n"
                    "mainstay resource create Web ocf:heartbeat:apache --group web-group",
         .run = remote_with_dry_run(create_resource),
         .options = kCreateOptions,
         .can_wait = true}),
    {.names = "update",
     .text =
         "Change the parameters, operations or meta attributes of a resource\n"
         "An empty VALUE removes the setting. Changing a parameter usually restarts the resource.",
     .args = "ID [NAME=VALUE]… [op OPERATION NAME=VALUE…]… [meta NAME=VALUE…]",
     .example = "mainstay resource update VIP ip=192.0.2.11\n"
                "mainstay resource update Web op monitor interval=30s",
     .run = remote_with_dry_run(update_resource),
     .options = kUpdateOptions,
     .can_wait = true},
});

constexpr auto kCloneCommands = command_table({
    with_heading("Clones, groups and bundles",
                 {.names = "clone",
                  .text = "Clone a resource or group, so that it runs on several nodes\n"
                          "NAME=VALUE sets a meta attribute of the clone.",
                  .args = kCloneSyntax,
                  .example = "mainstay resource clone Web clone-max=2",
                  .run = remote_with_dry_run(clone),
                  .options = kCloneOptions,
                  .can_wait = true}),
    {.names = "promotable",
     .text = "Create a promotable clone of a resource or group\n"
             "The agent must support the promote action. NAME=VALUE sets a meta attribute of the "
             "clone.",
     .args = kCloneSyntax,
     .example = "mainstay resource promotable db notify=true",
     .run = remote_with_dry_run(promotable),
     .options = kCloneOptions,
     .can_wait = true},
    {.names = "master",
     .text = "Create a promotable clone (older form of 'resource promotable')\n"
             "The default CLONE-ID is RESOURCE-master, as in pcs 0.9.",
     .args = "[CLONE-ID] RESOURCE|GROUP [NAME=VALUE]…",
     .example = "mainstay resource master db-clone db",
     .run = remote_with_dry_run(master),
     .can_wait = true},
});

}  // namespace

CommandList status_resources_commands() {
  return kStatusResourcesCommands;
}

CommandList resource_definition_commands() {
  return kResourceDefinitionCommands;
}

Command resource_command() {
  static const std::vector<Command> all = joined(
      {resource_definition_commands(), resource_relocation_commands(), resource_edit_commands(),
       kCloneCommands, resource_secret_commands(), common_resource_commands(),
       description_commands(), resource_agent_commands(), resource_action_commands()});
  return {.names = "resource",
          .text = "Manage cluster resources",
          .example = "mainstay resource",
          .run = remote(resource_status),
          .options = kRunningOnly,
          .commands = all};
}

}  // namespace mainstay::cli
