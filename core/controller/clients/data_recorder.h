// SPDX-License-Identifier: Apache-2.0
// Keeps the data records (core/model/data_standing.h) of the resources that are promoted here.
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
#include "core/controller/local/local_operations.h"

namespace mainstay::controller {

class DataRecorder {
 public:
  DataRecorder(Context& node, LocalOperations& local, const RecordKeeper& agent_records)
      : node_(node), local_(local), agent_records_(agent_records) {}

  /// For each attribute that the replica has applied.
  void note(const NodeAttribute& update);
  /// Sends what is due.
  void advance();

 private:
  struct Watch {
    std::map<std::string, bool> fitness = {};  ///< by node, as its agent reports it
    cib::Change pending = {};
    std::uint64_t since = 0;  ///< the first call ID that can confirm that change
    bool is_sent = false;
    std::string agent_record = {};  ///< its value when the data record began
    bool has_given_score = false;   ///< since the instance started here
  };
  /// The configuration's digest, the members and the ring.
  using Setting = std::tuple<std::string, std::vector<std::uint32_t>, std::uint64_t>;
  /// The replica's position, and whether the cluster is idle.
  using Progress = std::pair<std::uint64_t, bool>;

  void read_fitness();
  void review(const std::string& primitive, Watch& watch);
  bool is_obsolete(const std::string& primitive, Watch& watch, const cib::DataRecord& record) const;
  cib::Change change_of(const std::string& primitive, const Watch& watch,
                        const cib::DataRecord& record) const;
  model::DataStanding standing_of(const std::string& node, const std::string& primitive,
                                  const Watch& watch, model::DataStanding recorded) const;
  void give_score(const std::string& primitive, Watch& watch, const cib::DataRecord& record);
  bool is_confirmed(const std::string& primitive, const Watch& watch) const;

  Context& node_;
  LocalOperations& local_;
  const RecordKeeper& agent_records_;
  cib::DataRecords records_;
  std::map<std::string, Watch> watches_;  ///< by primitive
  Setting setting_;
  std::optional<Progress> reviewed_;
  bool has_fitness_changed_ = false;
};

}  // namespace mainstay::controller
