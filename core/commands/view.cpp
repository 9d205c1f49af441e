// SPDX-License-Identifier: Apache-2.0
// `mainstay view`: the data of the web UI's pages.
#include <unistd.h>

#include "core/client/acting_user.h"
#include "core/commands/groups.h"
#include "core/forecast/assumptions.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/recorded_procedure.h"
#include "core/procedures/delegation.h"
#include "core/procedures/node_records.h"
#include "core/report/plan/change_plan.h"
#include "core/report/ui/views.h"

namespace mainstay::cli {
namespace {

Result<std::string> delegated_record(const std::string& topic, const std::string& subject) {
  const auto outcome = delegate((topic + " " + subject).c_str());
  if (!outcome) {
    return fail(Errc::unavailable,
                "mainstay-operations.socket is busy or stopped. Try again, or start that unit");
  }
  return *outcome ? Result<std::string>((*outcome)->output) : outcome->error();
}

Result<std::string> status_page(const Invocation& invocation, const Snapshot& at,
                                const std::string& name, const std::string& subject) {
  ipc::ClusterStatus cluster = cib_edit::cluster_of(at);
  if (!at.cluster) {
    cluster.connected = cluster.synced = true;
  }
  auto view = report::make_status_view(at.cib, cluster, at.now);
  if (!view) {
    return view.error();
  }
  if (name == "resource") {
    const auto page = report::resource_page(at, *view, subject);
    return page ? Result<std::string>(to_line(*page)) : page.error();
  }
  view->unfinished = at.cluster ? unfinished_procedure_here() : std::nullopt;
  report::assess_health(*view, at);
  if (at.cluster && cluster.membership == "corosync") {
    view->cluster_name = configured_cluster_name(invocation);
  }
  return to_line(report::cluster_page(at, *view));
}

Result<std::string> page_data(const Invocation& invocation) {
  const std::string name = join(invocation.args, " ");
  const std::string subject = invocation.value_of("subject");
  if (is_node_record(name) && ::geteuid() != 0) {
    return delegated_record(name, subject);
  }
  const auto at = invocation.cib().load_now();
  if (!at) {
    return at.error();
  }
  if (is_node_record(name)) {
    return node_record(invocation, *at, acting_user(""), name, subject);
  }
  if (name == "cluster" || name == "resource") {
    return status_page(invocation, *at, name, subject);
  }
  if (name == "policy") {
    return to_line(report::policy_page(*at));
  }
  using forecast::Assumptions;
  for (const auto& [event, field] :
       {std::pair("node-down", &Assumptions::node_down),
        std::pair("standby", &Assumptions::standby), std::pair("fail", &Assumptions::failure)}) {
    if (name == event) {
      Assumptions assumed;
      assumed.*field = subject;
      const auto plan = report::plan_change(at->cib, {}, at->now, assumed);
      return plan ? Result<std::string>(plan->json) : plan.error();
    }
  }
  return fail(Errc::not_found, "the web UI requested an unknown view. Reload the page");
}

int print_page_data(const Invocation& invocation) {
  const auto json = page_data(invocation);
  if (!json) {
    return print_error(json.error());
  }
  print(*json + "\n");
  return kDone;
}

constexpr auto kPageOptions =
    std::to_array<OptionSpec>({{"--subject", "The resource, node or checkpoint of the view"}});

}  // namespace

Command view_command() {
  return {.names = "view",
          .text = "Print the data of a page of the web UI",
          .args = "NAME",
          .example = "mainstay view cluster",
          .run = remote(print_page_data),
          .options = kPageOptions,
          .unlisted = true};
}

}  // namespace mainstay::cli
