// SPDX-License-Identifier: Apache-2.0
// The output of crm_mon. The CIB of a view must outlive it.
#pragma once

#include <string>

#include "core/report/status/crm_result.h"
#include "core/report/status/mon_sections.h"
#include "core/report/status/status_view.h"

namespace mainstay::report {

struct MonOptions {
  Sections sections = Sections::usual(false);
  bool by_node = false;
  bool inactive = false;  ///< text: resources that run nowhere, too
  bool detail = false;    ///< text: ids of nodes, each instance of a clone by itself
  bool brief = false;     ///< text: how many resources of a kind are active
  bool timing = false;    ///< text: of operations, when and how long
  Selection only{};
  ResultFormat format = {};  ///< XML
};

/// Resolves the names, which may be those of tags. An unknown name selects nothing.
Selection selection(const model::ClusterState& state, const std::string& resource,
                    const std::string& node);

/// `request`: the words of the command, as the result names them.
std::string mon_xml(const StatusView& view, const MonOptions& options, const std::string& request);
/// crm_mon's XML before all tools had one form.
std::string mon_legacy_xml(const StatusView& view, const MonOptions& options);
std::string mon_text(const StatusView& view, const MonOptions& options);
/// One line that states whether the cluster is healthy.
struct MonSummary {
  std::string text;
  bool is_well = true;
};
MonSummary mon_summary(const StatusView& view);
struct PageOptions {
  std::string title = "Cluster Status";
  std::string stylesheet{};  ///< its address
  Duration interval{};       ///< how often a browser renews it
};
/// A page with the text.
std::string mon_html(const StatusView& view, const MonOptions& options, const PageOptions& page);

}  // namespace mainstay::report
