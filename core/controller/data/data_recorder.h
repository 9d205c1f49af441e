// SPDX-License-Identifier: Apache-2.0
// Keeps the data records (core/model/data_standing.h) of the primaries that this member can check.
//
// A replica also becomes unfit when its primary fails, and must then stay promotable. So a change
// is recorded only after a later run of the primary's monitor has found it working.
//
// An agent with a record of its own chooses its primary itself, but cannot update that record while
// it is unmanaged. Its data record lasts only from then until the primary is monitored again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "core/cib/data_records.h"
#include "core/controller/clients/record_keeper.h"
#include "core/controller/data/primary_checks.h"

namespace mainstay::controller {

class DataRecorder {
 public:
  DataRecorder(Context& node, PrimaryChecks& checks, const RecordKeeper& agent_records)
      : node_(node), checks_(checks), agent_records_(agent_records) {}

  /// For each attribute that the replica has applied.
  void note(const NodeAttribute& update);
  /// Sends what is due.
  void advance();

 private:
  /// The details of an instance that matter here.
  struct Report {
    std::optional<bool> is_fit = {};
    std::optional<bool> is_durable = {};
    bool operator==(const Report&) const = default;
  };
  struct Watch {
    std::map<std::string, Report> reports = {};  ///< by node; none is empty
    cib::Change pending = {};
    PrimaryChecks::Check check = {};  ///< confirms that change
    bool is_sent = false;
    bool has_sent_crash = false;
    std::string running_volatile = {};  ///< the node of a volatile primary that has not stopped
    std::string agent_record = {};      ///< its value when the data record began
    bool has_given_score = false;       ///< since the instance started here
  };
  /// The configuration's digest, the members and the ring.
  using Setting = std::tuple<std::string, std::vector<std::uint32_t>, std::uint64_t>;
  /// The replica's position, and whether the cluster is idle.
  using Progress = std::pair<std::uint64_t, bool>;

  void read_fitness();
  void review(const std::string& primitive, Watch& watch);
  bool is_obsolete(const std::string& primitive, Watch& watch, const cib::DataRecord& record) const;
  std::string crashed_primary(const std::string& primitive, Watch& watch,
                              const cib::DataRecord& record) const;
  std::string primary_in_charge(const std::string& primitive, const Watch& watch,
                                const cib::DataRecord& record) const;
  cib::Change change_of(const std::string& primitive, const std::string& primary,
                        const Watch& watch, const cib::DataRecord& record) const;
  model::DataStanding standing_of(const std::string& node, const std::string& primitive,
                                  const Report& report, model::DataStanding recorded,
                                  bool is_monitored) const;
  void give_score(const std::string& primitive, Watch& watch, const cib::DataRecord& record);
  static Report report_of(const Watch& watch, const std::string& node);

  Context& node_;
  PrimaryChecks& checks_;
  const RecordKeeper& agent_records_;
  cib::DataRecords records_;
  std::map<std::string, Watch> watches_;  ///< by primitive
  Setting setting_;
  std::optional<Progress> reviewed_;
  bool has_fitness_changed_ = false;
};

}  // namespace mainstay::controller
