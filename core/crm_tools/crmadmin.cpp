// SPDX-License-Identifier: Apache-2.0
// crmadmin: which node decides, what a node does, and who the members are.
#include <string>

#include "core/base/format.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

struct AdminOptions {
  std::string node;
  std::string kinds;
  bool dc = false;
  bool daemon = false;
  bool nodes = false;
  bool as_shell = false;
};

/// "cluster", "guest" or "remote".
const char* kind_of(const model::ClusterState& state, const model::NodeState& node) {
  if (node.type == model::NodeType::member) {
    return "cluster";
  }
  const int connection = node.remote_resource;
  const bool is_guest =
      connection >= 0 && state.resources[static_cast<std::size_t>(connection)].container_index >= 0;
  return is_guest ? "guest" : "remote";
}

/// The nodes of a bundle are not configured as nodes.
bool is_of_bundle(const model::ClusterState& state, const model::NodeState& node) {
  return node.remote_resource >= 0 && state.resource(node.remote_resource).parent >= 0 &&
         state.resource(state.resource(node.remote_resource).parent).variant ==
             model::Variant::bundle;
}

int list_nodes(Run& run, const AdminOptions& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  if (run.as_xml()) {
    run.xml().open("nodes");
  }
  bool any = false;
  for (const model::NodeState& node : known->state.nodes) {
    const std::string kind = kind_of(known->state, node);
    if (is_of_bundle(known->state, node)) {
      continue;
    }
    if (!request.kinds.empty() && request.kinds != "all" &&
        ("," + request.kinds + ",").find("," + kind + ",") == std::string::npos) {
      continue;
    }
    any = true;
    if (run.as_xml()) {
      run.xml().add("node", {{"type", kind}, {"name", node.name}, {"id", node.id}});
    } else if (request.as_shell) {
      run.print(formatted("export {}={}\n", node.name, node.id));
    } else {
      run.print(run.quiet ? node.name + "\n"
                          : formatted("{} node: {} ({})\n", kind, node.name, node.id));
    }
  }
  if (run.as_xml()) {
    run.xml().close();
  } else if (!any) {
    run.print("No nodes configured\n");
  }
  return kOk;
}

int print_dc(Run& run, const ipc::ClusterStatus& cluster) {
  if (cluster.dc.empty()) {
    return run.print_error(
        fail(Errc::not_found, "No messages received: the cluster currently has no DC"));
  }
  if (run.as_xml()) {
    run.xml().add("dc", {{"node_name", cluster.dc}});
  }
  run.print(formatted("{}{}\n", run.quiet ? "" : "Designated Controller is: ", cluster.dc));
  return kOk;
}

int print_state(Run& run, const ipc::ClusterStatus& cluster, const std::string& node) {
  const char* state = node != cluster.dc ? "S_NOT_DC"
                      : cluster.idle     ? "S_IDLE"
                                         : "S_TRANSITION_ENGINE";
  if (run.as_xml()) {
    run.xml().add("crmd", {{"node_name", node}, {"state", state}, {"result", "ok"}});
  }
  run.print(run.quiet ? formatted("{}\n", state)
                      : formatted("Controller on {} in state {}: ok\n", node, state));
  return kOk;
}

/// One daemon does the work of Pacemaker's, so it runs if it answers.
int print_daemon(Run& run, const ipc::ClusterStatus& cluster) {
  const char* state = cluster.synced ? "running" : "starting_daemons";
  if (run.as_xml()) {
    run.xml().add("pacemakerd", {{"sys_from", "pacemakerd"}, {"state", state}});
  }
  run.print(run.quiet ? formatted("{}\n", state)
                      : formatted("Status of pacemakerd: '{}'\n",
                                  cluster.synced ? "Pacemaker is running"
                                                 : "Pacemaker daemons are starting"));
  return kOk;
}

int serve(Run& run, const AdminOptions& request) {
  if (request.nodes) {
    return list_nodes(run, request);
  }
  if (!request.dc && !request.daemon && request.node.empty()) {
    return run.print_error(kUsage, "Must specify a command option");
  }
  const auto snapshot = run.cluster().load_now();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return request.dc       ? print_dc(run, *snapshot->cluster)
         : request.daemon ? print_daemon(run, *snapshot->cluster)
                          : print_state(run, *snapshot->cluster, request.node);
}

}  // namespace

int crmadmin(int argc, char** argv) {
  Run run("crmadmin");
  AdminOptions request;
  std::string ignored;
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_flag("-D,--dc_lookup", request.dc, "Show the name of the designated controller (DC)");
  app.add_option("-S,--status", request.node, "Show the controller state of this node");
  app.add_flag("-P,--pacemakerd", request.daemon,
               "Show whether mainstayd is running on the local node");
  const OptionRule nodes =
      app.add_option("-N,--nodes", request.kinds,
                     "List the nodes, optionally of one type: all, cluster, guest or remote")
          .value_is_optional();
  app.add_flag("-B,--bash-export", request.as_shell,
               "With --nodes: print the nodes as shell export commands");
  app.add_option("-t,--timeout,-i,--ipc-name", ignored,
                 "Accepted for compatibility; has no effect");
  app.add_flag("-q,--quiet", run.quiet, "Print only the value");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  request.nodes = nodes.was_given();
  return run.end(serve(run, request));
}

}  // namespace mainstay::cli::crm
