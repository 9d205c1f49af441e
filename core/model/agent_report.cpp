// SPDX-License-Identifier: Apache-2.0
#include "core/model/agent_report.h"

#include <algorithm>
#include <array>

#include "core/base/printable.h"

namespace mainstay::model {
namespace {

/// In the order of AgentReport::Kind.
constexpr auto kPrefixes =
    std::to_array<std::string_view>({"#mainstay-build-", "#mainstay-progress-", "#mainstay-output-",
                                     "#mainstay-details-", "#mainstay-shared-"});
/// An attribute cannot contain a line break.
constexpr std::string_view kSeparator = "\\n";
constexpr std::string_view kOmitted = "...";
constexpr std::size_t kMaxLine = 300;

std::string_view prefix_of(AgentReport::Kind kind) {
  return kPrefixes.at(static_cast<std::size_t>(kind));
}

std::string shortened(const std::string& line) {
  std::string text = printable(line);
  // The cut may split a character, which printable() replaces.
  return text.size() <= kMaxLine ? text : printable(text.substr(0, kMaxLine)).append(kOmitted);
}

std::string joined(const std::vector<std::string>& lines) {
  std::string text = shortened(lines.back());
  for (auto line = std::next(lines.rbegin()); line != lines.rend(); ++line) {
    const std::string earlier = shortened(*line).append(kSeparator);
    if (text.size() + earlier.size() + kOmitted.size() + kSeparator.size() >
        AttributeUpdate::kLongest) {
      return std::string(kOmitted).append(kSeparator).append(text);
    }
    text.insert(0, earlier);
  }
  return text;
}

std::vector<std::string> split(std::string_view text) {
  std::vector<std::string> lines;
  for (std::size_t end = text.find(kSeparator); end != std::string_view::npos;
       end = text.find(kSeparator)) {
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(end + kSeparator.size());
  }
  lines.emplace_back(text);
  return lines;
}

}  // namespace

std::string output_subject(std::string_view resource, std::string_view action) {
  return std::string(resource).append("#").append(action);
}

AttributeUpdate to_attribute(const AgentReport& report) {
  return {.name = std::string(prefix_of(report.kind)) + shortened(report.subject),
          .value = report.lines.empty() ? std::nullopt : std::optional(joined(report.lines)),
          .is_private = true};
}

bool is_agent_report(std::string_view attribute) {
  return std::ranges::any_of(
      kPrefixes, [&](std::string_view prefix) { return attribute.starts_with(prefix); });
}

bool is_agent_report(std::string_view attribute, AgentReport::Kind kind) {
  return attribute.starts_with(prefix_of(kind));
}

std::vector<AgentReport> reports_of(const PrivateAttributes& attributes, const std::string& node,
                                    AgentReport::Kind kind) {
  std::vector<AgentReport> reports;
  const std::string_view prefix = prefix_of(kind);
  if (const auto of_node = attributes.find(node); of_node != attributes.end()) {
    for (const auto& [name, value] : of_node->second) {
      if (name.starts_with(prefix)) {
        reports.push_back({kind, name.substr(prefix.size()), split(value)});
      }
    }
  }
  return reports;
}

void remove_agent_text(PrivateAttributes& attributes) {
  for (auto& [node, of_node] : attributes) {
    std::erase_if(of_node, [](const auto& attribute) {
      return attribute.first.starts_with(prefix_of(AgentReport::Kind::progress)) ||
             attribute.first.starts_with(prefix_of(AgentReport::Kind::output));
    });
  }
}

}  // namespace mainstay::model
