// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/node_records.h"

#include <sys/stat.h>

#include <map>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/cib/value_changes.h"
#include "core/cib_edit/cib_index.h"
#include "core/client/acting_user.h"
#include "core/config_yaml/export.h"
#include "core/hosts/checkpoints.h"
#include "core/hosts/cluster_hosts.h"
#include "core/ipc/json_fields.h"
#include "core/report/status/resource_tree.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

Json latency_row(const std::string& node, const Result<std::string>& text) {
  const auto read = [](const Json& json) {
    return ipc::list(json, "monitors").get<Json::array_t>();
  };
  const auto monitors = text ? ipc::decode<Json::array_t>(*text, "latency", read) : text.error();
  return {{"node", node},
          {"monitors", monitors ? *monitors : Json::array_t()},
          {"error", monitors ? "" : monitors.error().context}};
}

Result<std::string> cluster_latency(const Invocation& invocation, const Snapshot& at,
                                    const cib::User& user, const std::string& resource) {
  const auto readable = readable_part(at.cib, user);
  const auto state =
      readable ? scheduler::read_cluster_state(readable->root(), at.now) : readable.error();
  if (!state) {
    return state.error();
  }
  const report::ResourceTree tree = report::resource_tree(*state);
  const int entry = tree.find(resource);
  if (entry < 0 || tree.at(entry).is_removed) {
    return cib_edit::no_such_resource(resource);
  }
  Strings others = tree.at(entry).nodes;
  Json rows = Json::array();
  if (const std::string& self = cib_edit::local_node(at); std::erase(others, self) > 0) {
    rows.push_back(latency_row(self, local_latency(invocation, resource)));
  }
  // The CIB must not choose the hosts to which root connects.
  const Strings members = at.cluster ? hosts_of_cluster() : Strings();
  std::erase_if(others, [&](const auto& node) { return std::ranges::count(members, node) == 0; });
  constexpr std::chrono::seconds kTimeout{5};
  for (const RemoteOutcome& each :
       do_everywhere(others, NodeCommand{"inspect", {"latency", resource}}, {kTimeout, kTimeout})) {
    rows.push_back(
        latency_row(each.host, each.error ? *each.error : Result<std::string>(each.output)));
  }
  return to_line(rows);
}

/// "primitive Web: ip, cidr_netmask; cluster: maintenance-mode". It has no values.
std::string change_summary(const cib::Document& before, const cib::Document& after) {
  std::map<std::string, Strings> names;
  for (const cib::ValueChange& each :
       cib::AffectedValues(before).changes_to(cib::AffectedValues(after))) {
    names[each.object].push_back(each.name);
  }
  constexpr std::size_t kShown = 3;
  Strings parts;
  for (const auto& [object, changed] : names) {
    if (parts.size() == kShown) {
      parts.push_back(formatted("and {} more", names.size() - kShown));
      break;
    }
    parts.push_back(changed.size() > 2 ? object : formatted("{}: {}", object, join(changed, ", ")));
  }
  return join(parts, "; ");
}

/// Each row describes the change that led to the checkpoint, as far as the budget allows.
Result<std::string> checkpoint_rows(const cib::User& user) {
  const auto all = checkpoints();
  if (!all) {
    return all.error();
  }
  off_t budget = off_t{8} << 20U;  // bytes
  Json rows = Json::array();
  Result<cib::Document> later = Error{};
  for (const cib_store::Generation& each : *all) {
    struct stat file {};
    if (::stat(each.path.c_str(), &file) != 0) {
      continue;
    }
    budget -= file.st_size;
    auto past = budget >= 0 ? load_checkpoint(std::to_string(each.number)) : Error{};
    if (past && !user.privileged && !may_read_everything(*past, user)) {
      past = Error{};
    }
    if (past && later) {
      rows.back()["change"] = change_summary(*past, *later);
    }
    rows.push_back({{"number", each.number},
                    {"at", std::int64_t{file.st_mtime} * 1000},
                    {"user", past ? past->attribute("update-user") : ""},
                    {"change", ""}});
    later = std::move(past);
  }
  return to_line(rows);
}

/// The checkpoint's own ACLs also apply, because they may hide elements that no longer exist.
Result<std::string> checkpoint_as_yaml(const cib::User& user, const std::string& number) {
  const auto past = load_checkpoint(number);
  if (const Status allowed = past ? may_read_everything(*past, user) : past.error(); !allowed) {
    return allowed.error();
  }
  return to_line({{"yaml", config_yaml::yaml_text(config_yaml::export_configuration(
                               *past, config_yaml::View::configuration))}});
}

}  // namespace

Result<std::string> local_latency(const Invocation& invocation, const std::string& resource) {
  const auto times = invocation.cib().monitor_times();
  if (!times) {
    return times.error();
  }
  const auto at = invocation.cib().load_now();
  Strings primitives;
  for (const pugi::xml_node each : cib_edit::primitives_of(
           at ? cib_edit::find_resource(at->cib, resource) : pugi::xml_node())) {
    primitives.push_back(cib_edit::id_of(each));
  }
  Json monitors = Json::array();
  for (const model::MonitorTimes& each : *times) {
    if (std::ranges::count(primitives, each.resource.substr(0, each.resource.find(':'))) > 0) {
      monitors.push_back({{"resource", each.resource},
                          {"interval_ms", each.interval.count()},
                          {"timeout_ms", each.timeout.count()},
                          {"last_ms", each.last.count()},
                          {"samples_ms", each.samples_ms}});
    }
  }
  return to_line({{"monitors", monitors}});
}

bool is_node_record(const std::string& topic) {
  return topic == "latency" || topic == "checkpoints" || topic == "checkpoint";
}

Result<std::string> node_record(const Invocation& invocation, const Snapshot& at,
                                const cib::User& user, const std::string& topic,
                                const std::string& subject) {
  if (topic == "latency") {
    return cluster_latency(invocation, at, user, subject);
  }
  if (const Status allowed = may_read_everything(at.cib, user); !allowed) {
    return allowed.error();
  }
  return topic == "checkpoints" ? checkpoint_rows(user) : checkpoint_as_yaml(user, subject);
}

}  // namespace mainstay::cli
