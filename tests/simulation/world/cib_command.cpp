// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/cib_command.h"

#include <algorithm>
#include <span>
#include <utility>

#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/nodes.h"
#include "core/cib_edit/resources.h"
#include "core/client/conditional_change.h"
#include "core/commands/commands.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr const char* kUnknownCommand = "the simulation has no such command";

Args without_first(const Args& args, std::ptrdiff_t count) {
  return {args.begin() + count, args.end()};
}

Result<cib_edit::CibChange> build_by_catalog(const cib_edit::Snapshot& snapshot, const Args& args) {
  cli::CommandArgs requested;
  const cli::Command* chosen = nullptr;
  std::span<const cli::Command> candidates = cli::commands();
  for (const std::string& arg : args) {
    const auto named = std::ranges::find_if(
        candidates, [&](const cli::Command& each) { return cli::is_called(each, arg); });
    if (named != candidates.end() && requested.args.empty()) {
      chosen = &*named;
      candidates = named->commands;
    } else if (arg == "--force") {
      requested.force = true;
    } else if (arg.starts_with("--")) {
      requested.options[arg.substr(2)] = "true";
    } else {
      requested.args.push_back(arg);
    }
  }
  const auto run = chosen == nullptr ? nullptr : cli::choose_verb(*chosen, requested.args).run.pure;
  if (run == nullptr) {
    return fail(Errc::internal, kUnknownCommand);
  }
  const Result<cli::CommandResult> answer = run(snapshot, requested);
  return answer ? Result<cib_edit::CibChange>(std::get<cib_edit::CibChange>(*answer))
                : answer.error();
}

/// `resource rename OLD NEW` stands for the `apply` of a file in which the ID was replaced.
Result<cib_edit::CibChange> rename_resource(const cib::Document& cib, const Args& args) {
  const std::string text = cib.configuration_text();
  const std::string_view end = "</configuration>";
  const std::size_t begin = text.find("<configuration");
  std::string xml = text.substr(begin, text.find(end) + end.size() - begin);
  const std::string old_id = formatted("\"{}\"", args.at(2));
  if (xml.find(old_id) == std::string::npos) {
    return fail(Errc::not_found, "no such resource");
  }
  for (std::size_t at = 0; (at = xml.find(old_id, at)) != std::string::npos;) {
    xml.replace(at + 1, args[2].size(), args.at(3));
  }
  return cib_edit::CibChange{{{cib::Edit::Kind::replace, "/cib/configuration", xml}}, {}, {}};
}

/// `cibadmin` makes the edits that the other commands refuse to build, and large ones.
Result<cib_edit::CibChange> build_raw_change(const Args& args) {
  using Kind = cib::Edit::Kind;
  cib::Edit edit{.path = args.at(2)};
  if (args[1] == "delete" || args[1] == "delete-all") {
    edit.kind = args[1] == "delete" ? Kind::remove : Kind::remove_all;
  } else if (args[1] == "set") {
    edit.kind = Kind::set_attributes;
    edit.attributes = {*split_option(args.at(3))};
  } else if (args[1] == "add-properties") {
    const auto [name, value] = *split_option(args.at(4));
    const std::string rule =
        args.size() < 6
            ? ""
            : formatted(
                  "<rule id='{0}-rule'><date_expression id='{0}-date' operation='date_spec'>"
                  "<date_spec id='{0}-spec' hours='{1}'/></date_expression></rule>",
                  args[3], args[5]);
    edit.xml = formatted(
        "<cluster_property_set id='{0}'>{1}<nvpair id='{0}-pair' name='{2}' "
        "value='{3}'/></cluster_property_set>",
        args[3], rule, name, value);
  } else if (args[1] == "fill") {
    edit.xml = "<meta_attributes id='filler'>";
    for (int number = 0; number < std::stoi(args.at(3)); ++number) {
      edit.xml += formatted("<nvpair id='filler{0}' name='filler{0}' value='{1}'/>", number,
                            std::string(1'000, 'x'));
    }
    edit.xml += "</meta_attributes>";
  } else {
    return fail(Errc::internal, kUnknownCommand);
  }
  return cib_edit::CibChange{{edit}, {}, {}};
}

/// Each service has its own agent, so that a fault can remove it.
model::AgentName agent_named(std::string_view name, const std::string& resource) {
  if (name.starts_with("ocf:test:")) {
    return {"ocf", "test", resource};
  }
  const std::string standard(take_until(name, ':'));
  const std::string provider(standard == "ocf" ? take_until(name, ':') : "");
  return {standard, provider, std::string(name)};
}

/// The commands that are named here have their handlers in core/cli, which needs agents or sockets.
Result<cib_edit::CibChange> build_change(const cib_edit::Snapshot& snapshot, const Args& args) {
  if (args[0] == "cibadmin") {
    return build_raw_change(args);
  }
  if (args[0] == "crm_node") {
    return cib_edit::forget_node(snapshot.cib, args.back());
  }
  if (args[0] == "resource" && args[1] == "create") {
    return cib_edit::create_resource(snapshot.cib, *cib_edit::parse_create(without_first(args, 2)),
                                     agent_named(args.at(3), args[2]), std::nullopt);
  }
  if (args[0] == "resource" && args[1] == "delete") {
    return cib_edit::delete_resources(snapshot.cib, {args[2]});
  }
  if (args[0] == "resource" && args[1] == "rename") {
    return rename_resource(snapshot.cib, args);
  }
  if (args[0] == "resource" && args[1] == "update") {
    Args words = without_first(args, 2);
    words.insert(words.begin() + 1, "ocf:test:" + args[2]);
    return cib_edit::update_resource(snapshot.cib, *cib_edit::parse_create(words), std::nullopt);
  }
  return build_by_catalog(snapshot, args);
}

/// One process of the command line. It ends silently if its daemon dies.
struct CibCommand {
  World& world;
  Node& node;
  Args args;
  std::function<void()> on_success;

  void finish(const std::string& result) const {
    world.trace("{}: `{}`: {}", node.name, join(args, " "), result);
  }

  void send(cib::Change edits, Daemon::ReplyHandler handler) const {
    node.daemon->request(ipc::ChangeCib{std::move(edits), {"mainstay", "root", node.name}},
                         std::move(handler));
  }

  void load() const {
    const controller::Controller* controller = node.daemon->controller();
    if (controller == nullptr || controller->info().synced || !controller->info().connected) {
      build();
      return;
    }
    // An empty change is answered when the node has joined.
    send({}, [*this](const ipc::Reply& reply) {
      if (reply.error) {
        on_reply(reply);
      } else {
        node.daemon->after(Duration{1}, [*this] { build(); });
      }
    });
  }

  void build() const {
    if (node.daemon->controller() == nullptr) {
      finish("the daemon has no view");
      return;
    }
    const cib_edit::Snapshot snapshot = read_snapshot(node);
    if (args[0] == "cib") {
      push(snapshot);
      return;
    }
    const Result<cib_edit::CibChange> change = build_change(snapshot, args);
    if (!change) {
      if (change.error().context == kUnknownCommand) {
        world.oracle.report("simulation", formatted("`{}`: {}", join(args, " "), kUnknownCommand));
      }
      on_reply({.error = change.error()});
      return;
    }
    if (change->edits.empty()) {
      world.administrator.on_reply(args, {});
      on_success();
      return;
    }
    const auto handler = [*this, read = snapshot.cib](const ipc::Reply& reply) {
      if (reply.error && cli::may_be_overtaken(*reply.error) &&
          cli::is_overtaken(read, node.daemon->controller()->cib())) {
        node.daemon->after(cli::max_retry_delay(1), [*this] { load(); });
      } else {
        on_reply(reply);
      }
    };
    node.daemon->after(world.random.milliseconds(5, 120),
                       [*this, handler, edits = cli::conditional_on(snapshot.cib, change->edits)] {
                         send(edits, handler);
                       });
  }

  /// `cib push NAME=VALUE` saves the CIB, adds that attribute to node1 in an editor, and pushes it.
  void push(cib_edit::Snapshot file) const {
    if (file.cib.attribute("have-quorum") != "1") {
      return;  // Its epoch may equal that of another configuration in the quorate partition.
    }
    const cib::Version version = file.cib.version();
    const auto change = build_change(file, {"node", "attribute", "node1", args.back()});
    if (!change || !file.cib.apply(change->edits, {}, file.now.utc)) {
      return;
    }
    file.cib.set_version(version);
    node.daemon->after(world.random.milliseconds(5, 2'000), [*this, xml = file.cib.text()] {
      node.daemon->request(ipc::ReplaceCib{xml, {"mainstay", "root", node.name}},
                           [*this](const ipc::Reply& reply) { on_reply(reply); });
    });
  }

  void on_reply(const ipc::Reply& reply) const {
    finish(reply.error ? reply.error->context : reply.detail);
    world.administrator.on_reply(args, reply);
    if (reply.error) {
      return;
    }
    if (!has_warning(reply)) {
      world.oracle.on_acknowledged(node, args);
    }
    world.announce("acknowledge", node.id);
    on_success();
  }
};

}  // namespace

cib_edit::Snapshot read_snapshot(const Node& node) {
  const controller::Controller& controller = *node.daemon->controller();
  ipc::ClusterStatus status;
  const controller::ClusterInfo info = controller.info();
  static_cast<model::ClusterStatus&>(status) = static_cast<const model::ClusterStatus&>(info);
  return {controller.cib(), std::move(status), node.name, node.clock().local()};
}

bool has_warning(const ipc::Reply& reply) {
  return reply.detail.find("; ") != std::string::npos;
}

Result<std::string> after_commands(const std::string& cib, const std::vector<Args>& commands) {
  if (commands.empty()) {
    return cib;
  }
  cib_edit::Snapshot file{*cib::Document::parse(cib, "the initial CIB")};
  for (const Args& args : commands) {
    const Result<cib_edit::CibChange> change = build_change(file, args);
    const Status applied = change ? file.cib.apply(change->edits, {}, {}) : change.error();
    if (!applied) {
      return fail(Errc::invalid_input,
                  formatted("`{}` fails: {}", join(args, " "), applied.error().context));
    }
  }
  return file.cib.configuration_text();
}

void run_cib_command(World& world, Node& node, const Args& args, std::function<void()> on_success) {
  if (node.daemon) {
    node.daemon->after(
        Duration{0}, [run = CibCommand{world, node, args, std::move(on_success)}] { run.load(); });
  }
}

}  // namespace mainstay::simulation
