// SPDX-License-Identifier: Apache-2.0
#include "core/node/notices.h"

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/cib/query.h"

namespace mainstay::node {

void Notices::add(std::string text) {
  constexpr std::size_t kMaxNotices = 20;
  log(LogLevel::warning, "daemon_notice", text);
  if (general_.size() >= kMaxNotices) {
    general_.erase(general_.begin());
  }
  general_.push_back(std::move(text));
}

void Notices::set_agent_note(const std::string& resource, const std::string& note) {
  if (note.empty()) {
    agent_notes_.erase(resource);
  } else if (std::exchange(agent_notes_[resource], note) != note) {
    log(LogLevel::notice, "agent_not_native",
        "the native agent cannot run the resource as configured",
        {{"resource", resource}, {"why", note}});
    checked_.reset();
  }
}

std::vector<std::string> Notices::about_agents(const cib::Document& cib) {
  // Only once for each configuration, because a lookup expands a compacted CIB.
  cib::Version configuration = cib.version();
  configuration.num_updates = 0;
  if (std::exchange(checked_, configuration) != configuration) {
    std::vector<std::string> noted;
    noted.reserve(agent_notes_.size());
    for (const auto& [resource, note] : agent_notes_) {
      noted.push_back(resource);
    }
    for (const std::string& deleted : cib::undefined_resources(cib, std::move(noted))) {
      agent_notes_.erase(deleted);
    }
  }
  std::vector<std::string> lines;
  lines.reserve(agent_notes_.size());
  for (const auto& [resource, note] : agent_notes_) {
    lines.push_back(formatted("{}: {}", resource, note));
  }
  return lines;
}

}  // namespace mainstay::node
