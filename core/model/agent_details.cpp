// SPDX-License-Identifier: Apache-2.0
#include "core/model/agent_details.h"

#include "core/agent/mainstay_agent_abi.h"
#include "core/base/printable.h"
#include "core/model/agent_report.h"

namespace mainstay::model {
namespace {

/// A line break, which printable() writes as "\n", would begin another pair of the report.
std::string detail_text(std::string_view value, std::size_t limit) {
  std::string text = printable(value);
  for (std::size_t at = text.find("\\n"); at != std::string::npos; at = text.find("\\n", at)) {
    text.replace(at, 2, " ");
  }
  constexpr std::string_view kMark = "...";
  return text.size() <= limit ? text
                              : printable(text.substr(0, limit - kMark.size())).append(kMark);
}

bool is_detail_name(std::string_view name) {
  return !name.empty() && name.size() <= AgentDetails::kMaxName &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string_view::npos;
}

}  // namespace

void AgentDetails::set(std::string_view name, std::string_view value) {
  if (name == agent::kDetailSummary) {
    summary = detail_text(value, kMaxSummary);
  } else if (name == agent::kDetailFitness) {
    is_fit = value == "true";  // A misspelled value must not allow a promotion.
  } else if (is_detail_name(name) &&
             (values.size() < kMaxValues || values.contains(std::string(name)))) {
    values[std::string(name)] = detail_text(value, kMaxValue);
  }
}

std::vector<std::string> AgentDetails::lines() const {
  std::vector<std::string> pairs;
  const auto add = [&pairs](std::string name, std::string_view value) {
    pairs.push_back(name.append("=").append(value));
  };
  if (is_fit) {
    add(agent::kDetailFitness, *is_fit ? "true" : "false");
  }
  if (!summary.empty()) {
    add(agent::kDetailSummary, summary);
  }
  for (const auto& [name, value] : values) {
    add(name, value);
  }
  return pairs;
}

AgentDetails parse_details(const std::vector<std::string>& lines) {
  AgentDetails details;
  for (const std::string_view line : lines) {
    if (const std::size_t equals = line.find('='); equals != std::string_view::npos) {
      details.set(line.substr(0, equals), line.substr(equals + 1));
    }
  }
  return details;
}

std::map<std::string, AgentDetails> details_on(const PrivateAttributes& attributes,
                                               const std::string& node) {
  std::map<std::string, AgentDetails> details;
  for (const AgentReport& report : reports_of(attributes, node, AgentReport::Kind::details)) {
    details[report.subject] = parse_details(report.lines);
  }
  return details;
}

void keep_only_fitness(PrivateAttributes& attributes) {
  for (auto& [node, of_node] : attributes) {
    for (const auto& [resource, details] : details_on(attributes, node)) {
      const AttributeUpdate update = to_attribute(
          {AgentReport::Kind::details, resource, AgentDetails{.is_fit = details.is_fit}.lines()});
      of_node.erase(update.name);
      if (update.value) {
        of_node[update.name] = *update.value;
      }
    }
  }
}

}  // namespace mainstay::model
