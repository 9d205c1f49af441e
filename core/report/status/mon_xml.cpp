// SPDX-License-Identifier: Apache-2.0
// crm_mon's XML: the summary, and the order of the sections.

#include <algorithm>

#include "core/base/format.h"
#include "core/report/status/crm_result.h"
#include "core/report/status/fence_history.h"
#include "core/report/status/history_view.h"
#include "core/report/status/mon_view.h"
#include "core/report/status/status_text.h"
#include "core/report/status/status_xml.h"

namespace mainstay::report {
namespace {

const char* text_of(model::QuorumPolicy policy) {
  switch (policy) {
    case model::QuorumPolicy::stop:
      return "stop";
    case model::QuorumPolicy::freeze:
      return "freeze";
    case model::QuorumPolicy::ignore:
      return "ignore";
    case model::QuorumPolicy::demote:
      return "demote";
    case model::QuorumPolicy::fence:
      return "suicide";
  }
  return "stop";
}

void add_dc(XmlLines& xml, const StatusView& view) {
  const auto& nodes = view.state.nodes;
  const auto dc = std::find_if(nodes.begin(), nodes.end(),
                               [](const model::NodeState& node) { return node.is_dc; });
  if (dc == nodes.end()) {
    xml.add("current_dc", {{"present", "false"}});
    return;
  }
  xml.add("current_dc", {{"present", "true"},
                         {"version", view.dc_version()},
                         {"name", dc->name},
                         {"id", dc->id},
                         {"with_quorum", yes_no(view.state.options.have_quorum)},
                         {"mixed_version", "false"}});
}

void add_options(XmlLines& xml, const model::ClusterOptions& options) {
  xml.add("cluster_options",
          {{"stonith-enabled", yes_no(options.fencing_enabled)},
           {"symmetric-cluster", yes_no(options.symmetric)},
           {"no-quorum-policy", text_of(options.quorum_policy)},
           {"maintenance-mode", yes_no(options.maintenance_mode)},
           {"stop-all-resources", yes_no(options.stop_all_resources)},
           {"stonith-timeout-ms", std::to_string(options.fencing_timeout.count())},
           {"priority-fencing-delay-ms", std::to_string(options.priority_fencing_delay.count())}});
}

void add_summary(XmlLines& xml, const StatusView& view, const Sections& sections) {
  if (!sections.any_of_summary()) {
    return;
  }
  xml.open("summary");
  if (sections.has(Section::stack)) {
    xml.add("stack", {{"type", view.cluster.membership}});
  }
  if (sections.has(Section::dc)) {
    add_dc(xml, view);
  }
  if (sections.has(Section::times)) {
    xml.add("last_update", {{"time", cib_edit::local_time(view.now)}});
    xml.add("last_change", {{"time", view.last_change.at},
                            {"user", view.last_change.by},
                            {"client", view.last_change.via},
                            {"origin", view.last_change.on}});
  }
  if (sections.has(Section::counts)) {
    xml.add("nodes_configured", {{"number", std::to_string(view.state.nodes.size())}});
    const InstanceCounts count = count_instances(view.state);
    xml.add("resources_configured", {{"number", std::to_string(count.all)},
                                     {"disabled", std::to_string(count.disabled)},
                                     {"blocked", std::to_string(count.blocked)}});
  }
  if (sections.has(Section::options)) {
    add_options(xml, view.state.options);
  }
  xml.close();
}

void add_past(XmlLines& xml, const StatusView& view, const MonOptions& options) {
  const Sections& sections = options.sections;
  if (sections.has(Section::attributes)) {
    add_node_attributes(xml, view.state, options.only);
  }
  const bool operations = sections.has(Section::operations);
  if (operations || sections.has(Section::fail_counts)) {
    add_node_history(xml, view.state, operations, options.only);
  }
  if (sections.has(Section::failures)) {
    add_failures(xml, view.state, options.only);
  }
  if (sections.has(Section::fencing_failed) || sections.has(Section::fencing_pending) ||
      sections.has(Section::fencing_succeeded)) {
    add_fence_history(xml, view.cluster, view.state);
  }
}

void add_sections(XmlLines& xml, const StatusView& view, const MonOptions& options) {
  const Sections& sections = options.sections;
  add_summary(xml, view, sections);
  if (sections.has(Section::nodes)) {
    add_nodes(xml, view.state, options.by_node, options.only);
  }
  if (sections.has(Section::resources)) {
    add_resources(xml, view.state, options.by_node, options.only);
  }
  add_past(xml, view, options);
  if (sections.has(Section::tickets)) {
    add_tickets(xml, view.state);
  }
  if (sections.has(Section::bans)) {
    add_bans(xml, bans(view.state, options.only, sections.ban_prefix()));
  }
}

}  // namespace

std::string mon_xml(const StatusView& view, const MonOptions& options, const std::string& request) {
  XmlLines xml;
  begin_result(xml, request, options.format);
  add_sections(xml, view, options);
  end_result(xml, 0);
  return xml.text();
}

std::string mon_legacy_xml(const StatusView& view, const MonOptions& options) {
  XmlLines xml;
  xml.open("crm_mon", {{"version", "2.1.5"}});
  add_sections(xml, view, options);
  xml.close();
  return xml.text();
}

}  // namespace mainstay::report
