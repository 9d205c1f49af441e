// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/data_policy.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/format.h"

namespace mainstay::postgresql {
namespace {

/// For data of this database that the note describes.
Verdict judge_known_data(const Data& data, const Note& note, const Database& database,
                         const std::string& self) {
  if (note.is_behind || data.checkpoint < note.checkpoint ||
      (data.has_label && !note.accepts_label)) {
    return Verdict::restored;
  }
  if (!data.is_standby && !note.is_writable && database.set.primary != self) {
    return Verdict::unrecorded;
  }
  if (std::ranges::count(database.promotions, note.entered(data.newest)) == 0) {
    return Verdict::copy_and_keep;
  }
  return note.repair == Repair::rewind_due ? Verdict::rewind : Verdict::run;
}

}  // namespace

FirstPrimary first_primary(const std::map<std::string, Report>& reports) {
  const auto nodes_with = [&reports](Contents contents) {
    std::vector<std::string> nodes;
    for (const auto& [node, report] : reports) {
      if (report.contents == contents) {
        nodes.push_back(node);
      }
    }
    return nodes;
  };
  if (const auto unknown = nodes_with(Contents::unknown); !unknown.empty()) {
    return {.reason = "the data of " + join(unknown, ", ") + " is not known yet"};
  }
  const std::vector<std::string> used = nodes_with(Contents::used);
  if (used.empty()) {
    const std::vector<std::string> unused = nodes_with(Contents::unused);
    return unused.empty() ? FirstPrimary{.reason = "no node has a database", .needs_person = true}
                          : FirstPrimary{unused.front()};
  }
  const auto was_primary = [&](const std::string& node) { return reports.at(node).was_primary; };
  const auto primary = std::ranges::find_if(used, was_primary);
  const auto is_its_replica = [&](const std::string& node) {
    const Report& copy = reports.at(node);
    const Report& original = reports.at(*primary);
    // A running primary is ahead of the replicas, whenever they have reported.
    return node == *primary ||
           (!copy.was_primary && copy.system == original.system &&
            copy.timeline <= original.timeline &&
            (copy.position <= original.position || original.phase == Phase::primary));
  };
  if (primary == used.end()) {
    return {.reason = "only replicas have data: " + join(used, ", "), .needs_person = true};
  }
  if (!std::ranges::all_of(used, is_its_replica)) {
    return {.reason = "several nodes have data that may be the newest: " + join(used, ", "),
            .needs_person = true};
  }
  return {*primary};
}

Verdict judge_data(const Data& data, const Note& note, const Database& database,
                   const std::string& self) {
  const bool is_known = note.epoch == database.epoch;
  if (note.is_incomplete() || note.repair == Repair::copy_due) {
    return is_known && !note.keeps_data ? Verdict::copy : Verdict::copy_and_keep;
  }
  if (data.contents == Contents::none) {
    // A directory that has disappeared is probably on a file system that is not mounted.
    return is_known && !data.exists ? Verdict::missing : Verdict::copy;
  }
  if (data.contents == Contents::unknown) {
    return Verdict::unreadable;
  }
  if (data.system != database.system) {
    return data.contents == Contents::unused ? Verdict::copy : Verdict::foreign;
  }
  if (!is_known && database.is_adopted) {
    return Verdict::copy_and_keep;
  }
  // Without its note, nothing shows that a member still has the data with which it was recorded.
  if (data.is_in_recovery || (!is_known && database.set.members.contains(self))) {
    return Verdict::restored;
  }
  if (!is_known) {
    return data.is_standby ? Verdict::run : Verdict::used_elsewhere;
  }
  return judge_known_data(data, note, database, self);
}

bool may_resume(const Data& data, const Note& note, const Database& database,
                const std::string& self) {
  return database.set.primary == self && note.epoch == database.epoch &&
         (!database.is_adopted || database.promotions.size() > 1) && note.repair == Repair::none &&
         note.entered(data.newest) == database.promotions.back() &&
         note.has_written(data.timeline) && data.is_closed && !data.has_label &&
         data.timeline >= data.newest && data.end_of_wal >= note.position;
}

Database with_promotion(Database database, SynchronousSet set, const std::string& entered,
                        const std::string& id) {
  constexpr std::size_t kKept = 100;
  std::vector<std::string>& promotions = database.promotions;
  while (!promotions.empty() && promotions.back() != entered) {
    promotions.pop_back();
  }
  promotions.push_back(id);
  if (promotions.size() > kKept) {
    promotions.erase(promotions.begin());
  }
  database.set = std::move(set);
  return database;
}

}  // namespace mainstay::postgresql
