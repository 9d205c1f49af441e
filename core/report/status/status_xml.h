// SPDX-License-Identifier: Apache-2.0
// The status as crm_mon's XML has it, element by element.
#pragma once

#include "core/model/cluster_state.h"
#include "core/report/status/status_text.h"
#include "core/report/xml_lines.h"

namespace mainstay::report {

struct Ban;

/// <nodes>; `grouped`: with the resources that each of them runs.
void add_nodes(XmlLines& xml, const model::ClusterState& state, bool grouped,
               const Selection& only = {});
/// <resources>; `inactive`: only those of which something does not run.
void add_resources(XmlLines& xml, const model::ClusterState& state, bool inactive,
                   const Selection& only = {});
/// One of them, with what it consists of.
void add_resource(XmlLines& xml, const model::ClusterState& state, int resource);
void add_node_attributes(XmlLines& xml, const model::ClusterState& state,
                         const Selection& only = {});
/// <node_history>: fail counts, or all operations.
void add_node_history(XmlLines& xml, const model::ClusterState& state, bool operations,
                      const Selection& only = {});
void add_failures(XmlLines& xml, const model::ClusterState& state, const Selection& only = {});
void add_tickets(XmlLines& xml, const model::ClusterState& state);
/// Locations that keep resources off nodes.
void add_bans(XmlLines& xml, const std::vector<Ban>& all);

}  // namespace mainstay::report
