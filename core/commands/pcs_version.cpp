// SPDX-License-Identifier: Apache-2.0
#include "core/commands/pcs_version.h"

#include <algorithm>
#include <string>

#include "core/client/output.h"

namespace mainstay::cli {
namespace {

/// Automation chooses its syntax and its parser by this version. The commands accept the syntax of
/// later releases too, but their text output is that of this one.
constexpr const char* kPcsVersion = "0.11.5";

/// The names that pcs has for features of its command line.
constexpr const char* kPcsCapabilities =
    "cluster.config.uuid cluster.create cluster.create.local cluster.destroy cluster.verify "
    "corosync.config.update corosync.link.add corosync.link.remove corosync.link.update "
    "corosync.qdevice corosync.quorum corosync.quorum.device corosync.quorum.device.heuristics "
    "node.add node.attributes node.maintenance node.remove node.standby node.utilization "
    "pcmk.acl.group pcmk.acl.role pcmk.acl.user pcmk.alert pcmk.cib.checkpoints pcmk.cib.get "
    "pcmk.cib.roles.promoted-unpromoted pcmk.cib.set pcmk.constraint.colocation.set "
    "pcmk.constraint.colocation.simple pcmk.constraint.colocation.simple.options.score "
    "pcmk.constraint.config.output-formats pcmk.constraint.location.simple "
    "pcmk.constraint.location.simple.options.score pcmk.constraint.location.simple.rule "
    "pcmk.constraint.location.simple.rule.rule-as-one-argument pcmk.constraint.order.set "
    "pcmk.constraint.order.simple pcmk.constraint.ticket.set pcmk.constraint.ticket.simple "
    "pcmk.properties.cluster pcmk.properties.operation-defaults "
    "pcmk.properties.operation-defaults.multiple pcmk.properties.operation-defaults.rule "
    "pcmk.properties.resource-defaults pcmk.properties.resource-defaults.multiple "
    "pcmk.properties.resource-defaults.rule pcmk.resource.clone pcmk.resource.clone.custom-id "
    "pcmk.resource.config.output-formats pcmk.resource.create pcmk.resource.create.clone.custom-id "
    "pcmk.resource.create.promotable.custom-id pcmk.resource.delete pcmk.resource.delete.list "
    "pcmk.resource.group pcmk.resource.promotable pcmk.resource.promotable.custom-id "
    "pcmk.resource.update pcmk.resource.utilization pcmk.stonith.create pcmk.stonith.delete "
    "pcmk.stonith.levels pcmk.stonith.update pcmk.tag pcs.cfg-in-file.cib sbd "
    "sbd.shared-block-device status.pcmk.query.resource status.pcmk.wait status.pcmk.xml";

}  // namespace

std::optional<int> answer_as_pcs(const Strings& arguments) {
  const std::string path = arguments.empty() ? "" : arguments.front();
  const std::string program = path.substr(path.rfind('/') + 1);
  if (program != "pcs" && program != "pcsd") {
    return std::nullopt;
  }
  const auto full = std::ranges::count(arguments, "--full");
  if (std::ranges::count(arguments, "--version") == 1 && std::ssize(arguments) == 2 + full) {
    // The capabilities of pcsd name parts of its API, which the API server does not offer.
    const std::string capabilities = program == "pcs" ? kPcsCapabilities : "";
    print(kPcsVersion + (full > 0 ? "\n" + capabilities : "") + "\n");
    return kDone;
  }
  if (program == "pcsd") {
    return print_usage_error(
        "pcsd accepts only --version and --full. To start the API server, run 'systemctl start "
        "pcsd'");
  }
  return std::nullopt;
}

}  // namespace mainstay::cli
