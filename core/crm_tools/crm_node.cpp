// SPDX-License-Identifier: Apache-2.0
// crm_node lists the nodes and identifies this one. pacemakerd prints its version; without that,
// ocf_local_nodename of resource-agents uses the host name instead of crm_node.

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/format.h"
#include "core/cib_edit/nodes.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

constexpr Duration kRemovalTimeout{60'000};
constexpr int kMaxAttempts = 50;

enum class NodeQuery { name, id, list, partition, quorum, name_for_id };

std::string node_line(const model::View& view, const model::Node& node) {
  const bool is_member =
      std::any_of(view.members.begin(), view.members.end(),
                  [&](const model::Node& member) { return member.id == node.id; });
  return formatted("{} {} {}\n", node.id, node.name, is_member ? "member" : "lost");
}

/// Without the daemon, as Pacemaker's: the host's name is the node's.
int name_alone(Run& run) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe)
  if (const char* name = std::getenv("OCF_RESKEY_CRM_meta_on_node")) {
    print_to(stdout, "{}\n", name);
    return kOk;
  }
  const auto snapshot = run.cluster().load_now({ipc::QueryStatus::Scope::membership});
  print_to(stdout, "{}\n", snapshot ? local_node(*snapshot) : host_name());
  return kOk;
}

int print_name_of(Run& run, const ipc::ClusterStatus& cluster, std::uint32_t id) {
  const auto known = std::find_if(cluster.view.configured.begin(), cluster.view.configured.end(),
                                  [id](const model::Node& node) { return node.id == id; });
  if (known == cluster.view.configured.end()) {
    return run.print_error(fail(Errc::not_found, formatted("Node {} is not known to cluster", id)));
  }
  print_to(stdout, "{}\n", known->name);
  return kOk;
}

int answer(Run& run, NodeQuery query, std::uint32_t id) {
  CibAccess access = run.cluster();
  access.accepts_last_known = query != NodeQuery::quorum;  // Quorum permits an agent to act.
  const auto snapshot = access.load_now({ipc::QueryStatus::Scope::membership});
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const ipc::ClusterStatus& cluster = *snapshot->cluster;
  if (query == NodeQuery::name_for_id) {
    return print_name_of(run, cluster, id);
  }
  std::string text;
  if (query == NodeQuery::list) {
    for (const model::Node& node : cluster.view.configured) {
      text += node_line(cluster.view, node);
    }
  } else if (query == NodeQuery::partition) {
    for (const model::Node& node : cluster.view.members) {
      text += node.name + " ";
    }
    text += "\n";
  } else {
    text = query == NodeQuery::id ? formatted("{}\n", cluster.self.id)
                                  : (cluster.view.quorate ? "1\n" : "0\n");
  }
  print_to(stdout, "{}", text);
  return kOk;
}

/// corosync.conf comes first, because the cluster lists the nodes in it. The cluster detects the
/// change a moment later, and lists the node once more.
int remove(Run& run, const std::string& name) {
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    const auto snapshot = run.cluster().load_now();
    if (!snapshot) {
      return run.print_error(snapshot.error());
    }
    const auto& members = snapshot->cluster->view.members;
    if (std::any_of(members.begin(), members.end(),
                    [&](const model::Node& node) { return node.name == name; })) {
      return run.print_error(fail(Errc::conflict, "Node " + name + " is still active"));
    }
    const auto change = run.cluster().change(
        *snapshot, [&name](const Snapshot& at) { return cib_edit::forget_node(at.cib, name); });
    if (!change) {
      return run.print_error(change.error());
    }
    if (change->edits.empty()) {
      return kOk;
    }
    for (const std::string& warning : change->warnings) {
      run.print("WARNING: " + warning + "\n");
    }
    if (const auto idle = run.cluster().await_idle(kRemovalTimeout); !idle) {
      return run.print_error(idle.error());
    }
  }
  return run.print_error(fail(
      Errc::conflict,
      "Node " + name +
          " is still in the corosync nodelist. Remove it from corosync.conf on all nodes first"));
}

int print_features(Run& run) {
  const PacemakerVersion& version = pacemaker_version();
  run.print(formatted("Pacemaker {} (Build: mainstay)\n Supporting v{}: {}\n", version.release,
                      version.feature_set, join(pacemaker_features(), " ")));
  if (run.as_xml()) {
    run.xml().open("pacemakerd", {{"version", version.release},
                                  {"build", "mainstay"},
                                  {"feature_set", version.feature_set}});
    run.xml().open("features");
    for (const std::string& feature : pacemaker_features()) {
      run.xml().add_text("feature", feature);
    }
    run.xml().close();
    run.xml().close();
  }
  return kOk;
}

}  // namespace

int crm_node(int argc, char** argv) {
  Run run("crm_node");
  std::optional<NodeQuery> query;
  std::uint32_t id = 0;
  const auto flag = [&](const char* names, NodeQuery request, const char* text) {
    run.grammar().add_flag(
        names, [&query, request] { query = request; }, text);
  };
  flag("-n,--name", NodeQuery::name, "Show the name of the local node");
  flag("-i,--cluster-id", NodeQuery::id, "Show the ID of the local node");
  flag("-l,--list", NodeQuery::list, "List all nodes");
  flag("-p,--partition", NodeQuery::partition, "List the members of this partition");
  flag("-q,--quorum", NodeQuery::quorum, "Print 1 if this partition has quorum, otherwise 0");
  const OptionRule name_for_id =
      run.grammar().add_option("-N,--name-for-id", id, "Show the name of the node with this ID");
  std::string removed;
  bool force = false;
  run.grammar().add_option(
      "-R,--remove", removed,
      "Remove this node from the CIB; it must no longer be in the corosync nodelist");
  run.grammar().add_flag("-f,--force", force, "Confirm --remove");
  run.grammar().add_flag("-Q,--quiet", run.quiet, "Accepted for compatibility; has no effect");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (name_for_id.was_given()) {
    query = NodeQuery::name_for_id;
  }
  if (!removed.empty()) {
    return force
               ? remove(run, removed)
               : run.print_error(fail(Errc::invalid_input,
                                      "The supplied command is considered dangerous. To prevent "
                                      "accidental destruction of the cluster, the --force flag is "
                                      "required in order to proceed."));
  }
  if (!query) {
    return run.print_error(
        fail(Errc::invalid_input, "no command specified. Use --help for usage information"));
  }
  return *query == NodeQuery::name ? name_alone(run) : answer(run, *query, id);
}

int pacemakerd(int argc, char** argv) {
  Run run("pacemakerd");
  bool features = false;
  run.grammar().add_flag("-F,--features", features, "Show the version and the supported features");
  run.offer_xml();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (features) {
    return run.end(print_features(run));
  }
  print_to(stderr,
           "pacemakerd: mainstayd replaces this daemon; this command only supports --version and "
           "--features\n");
  return kUsage;
}

}  // namespace mainstay::cli::crm
