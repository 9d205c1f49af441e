// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/service_record.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/json.h"

namespace mainstay::executor::host {
namespace {

constexpr std::size_t kMaxPidFiles = 4;

}  // namespace

void ServiceRecord::add(const Root& root) {
  if (std::ranges::contains(roots, root.id, &Root::id)) {
    return;
  }
  if (roots.size() < kMaxRoots) {
    roots.push_back(root);
  } else {
    is_incomplete = true;
  }
}

std::vector<ProcessId> roots_among(const std::vector<ProcessEntry>& members) {
  std::set<pid_t> pids;
  for (const ProcessEntry& member : members) {
    pids.insert(member.id.pid);
  }
  std::vector<ProcessId> roots;
  for (const ProcessEntry& member : members) {
    if (!pids.contains(member.parent)) {
      roots.push_back(member.id);
    }
  }
  std::ranges::sort(roots, {}, &ProcessId::started);
  return roots;
}

std::vector<ProcessId> leftovers_among(const std::vector<ProcessEntry>& members,
                                       const ServiceRecord& record, const ProcessId& dead_root) {
  if (record.is_incomplete) {
    return {};
  }
  std::multimap<pid_t, pid_t> children;
  std::vector<pid_t> pending;
  for (const ProcessEntry& member : members) {
    children.emplace(member.parent, member.id.pid);
    if (member.id.started < dead_root.started ||
        std::ranges::contains(record.roots, member.id, &Root::id)) {
      pending.push_back(member.id.pid);
    }
  }
  std::set<pid_t> spared;
  while (!pending.empty()) {
    const pid_t pid = pending.back();
    pending.pop_back();
    if (spared.insert(pid).second) {
      for (auto [child, end] = children.equal_range(pid); child != end; ++child) {
        pending.push_back(child->second);
      }
    }
  }
  std::vector<ProcessId> leftovers;
  for (const ProcessEntry& member : members) {
    if (!spared.contains(member.id.pid)) {
      leftovers.push_back(member.id);
    }
  }
  return leftovers;
}

std::vector<std::string> pid_files_of(const agent::AgentCall& call, const agent::AgentInfo* agent) {
  std::map<std::string, std::string> values = call.parameters;
  if (agent != nullptr) {
    for (const agent::ParameterInfo& parameter : agent->parameters) {
      values.try_emplace(parameter.name, parameter.default_value.value_or(""));
    }
  }
  std::vector<std::string> files;
  for (const auto& [name, value] : values) {
    const bool is_pid = name.contains("pid") || name.contains("PID");
    if (is_pid && value.starts_with('/') && files.size() < kMaxPidFiles) {
      files.push_back(value);
    }
  }
  return files;
}

std::string record_text(const ServiceRecord& record) {
  Json roots = Json::array();
  for (const Root& root : record.roots) {
    roots.push_back({{"pid", root.id.pid}, {"started", root.id.started}, {"own", root.is_own}});
  }
  const Json text = {{"version", 1},
                     {"roots", roots},
                     {"cgroups", record.cgroups},
                     {"pid_files", record.pid_files},
                     {"incomplete", record.is_incomplete},
                     {"failed", record.has_failed}};
  return to_line(text) + "\n";
}

Result<ServiceRecord> parse_record(std::string_view text) {
  try {
    const Json object = parse_json(text);
    ServiceRecord record{.cgroups = object.at("cgroups").get<std::vector<std::string>>(),
                         .pid_files = object.at("pid_files").get<std::vector<std::string>>(),
                         .is_incomplete = object.at("incomplete").get<bool>(),
                         .has_failed = object.at("failed").get<bool>()};
    for (const Json& root : object.at("roots")) {
      record.add({{root.at("pid").get<pid_t>(), root.at("started").get<std::uint64_t>()},
                  root.at("own").get<bool>()});
    }
    return record;
  } catch (const std::exception& error) {
    return fail(Errc::invalid_input, error.what());
  }
}

}  // namespace mainstay::executor::host
