// SPDX-License-Identifier: Apache-2.0
#include "core/operations/findings.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"

namespace mainstay::operations {
namespace {

struct CheckName {
  Check check;
  const char* id;
  const char* subject;
};

constexpr auto kCheckNames = std::to_array<CheckName>({
    {Check::access, "access", "The nodes are reachable"},
    {Check::versions, "versions", "Versions of mainstay and corosync"},
    {Check::names, "names", "Node names and addresses"},
    {Check::clocks, "clocks", "Clocks and time zones"},
    {Check::ports, "ports", "Corosync's ports, in both directions"},
    {Check::corosync, "corosync", "Equal corosync.conf and keys"},
    {Check::configuration, "configuration", "The cluster configuration"},
    {Check::agents, "agents", "Agents and their programs"},
    {Check::units, "units", "Units that start at boot"},
    {Check::fencing, "fencing", "Fence devices, from each node that may use them"},
    {Check::failover, "failover", "The loss of each single node"},
});

const char* severity_text(Severity severity) {
  constexpr std::array kNames = {"notice", "warning", "error"};
  return kNames.at(static_cast<std::size_t>(severity));
}

Findings findings_of(const CheckReport& report, Check check) {
  Findings own = report.findings;
  std::erase_if(own, [check](const Finding& each) { return each.check != check; });
  std::ranges::stable_sort(own, std::greater(), &Finding::severity);
  return own;
}

const char* result_of(const CheckReport& report, Check check) {
  const Findings own = findings_of(report, check);
  const Severity worst = own.empty() ? Severity::notice : own.front().severity;
  return worst != Severity::notice        ? severity_text(worst)
         : report.skipped.contains(check) ? "skipped"
                                          : "ok";
}

std::string counted(std::size_t count, const char* noun) {
  return formatted("{} {}{}", count, noun, count == 1 ? "" : "s");
}

}  // namespace

Finding finding_from(Check check, Severity severity, const std::string& message,
                     const std::string& remedy) {
  const std::size_t end = message.rfind(". ");
  return {check, severity, "", message.substr(0, end),
          end == std::string::npos ? remedy : message.substr(end + 2)};
}

std::size_t CheckReport::count(Severity severity) const {
  return static_cast<std::size_t>(std::ranges::count(findings, severity, &Finding::severity));
}

std::string finding_text(const Finding& finding) {
  return printable(finding.problem + ". " + finding.remedy);
}

std::string check_text(const CheckReport& report) {
  std::string text = printable("Nodes: " + join(report.nodes, " ")) + "\n\n";
  for (const auto& [check, id, subject] : kCheckNames) {
    const auto skipped = report.skipped.find(check);
    text += formatted("{:<8} {:<14} {}\n", result_of(report, check), id,
                      skipped == report.skipped.end() ? subject : skipped->second);
    for (const Finding& finding : findings_of(report, check)) {
      text += formatted("  * {}: {}\n    Remedy: {}\n", severity_text(finding.severity),
                        printable(finding.problem), printable(finding.remedy));
    }
  }
  return text + formatted("\n{}, {}\n", counted(report.count(Severity::error), "error"),
                          counted(report.count(Severity::warning), "warning"));
}

std::string check_json(const CheckReport& report) {
  OrderedJson checks = OrderedJson::array();
  OrderedJson findings = OrderedJson::array();
  OrderedJson notices = OrderedJson::array();
  for (const auto& [check, id, subject] : kCheckNames) {
    OrderedJson entry = {{"id", id}, {"result", result_of(report, check)}};
    if (const auto skipped = report.skipped.find(check); skipped != report.skipped.end()) {
      entry["reason"] = skipped->second;
    }
    checks.push_back(std::move(entry));
    for (const Finding& finding : findings_of(report, check)) {
      OrderedJson& list = finding.severity == Severity::notice ? notices : findings;
      list.push_back({{"check", id},
                      {"severity", severity_text(finding.severity)},
                      {"node", finding.node},
                      {"problem", finding.problem},
                      {"remedy", finding.remedy}});
    }
  }
  return to_document({{"nodes", report.nodes},
                      {"errors", report.count(Severity::error)},
                      {"warnings", report.count(Severity::warning)},
                      {"checks", checks},
                      {"findings", findings},
                      {"notices", notices}});
}

}  // namespace mainstay::operations
