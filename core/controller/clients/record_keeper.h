// SPDX-License-Identifier: Apache-2.0
// Connects the ledger of records (core/records) to the membership, the disk and the agents.
//
// A cluster in which no agent has ever used a record sends no message and writes no file for them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/controller/clients/clients.h"
#include "core/controller/storage/restart_recorder.h"
#include "core/model/record_view.h"
#include "core/records/ledger.h"

namespace mainstay::controller {

class RecordKeeper {
 public:
  RecordKeeper(Context& node, Clients& clients, RestartRecorder& recorder)
      : node_(node), clients_(clients), recorder_(recorder), ledger_(node.self().id, {}) {}

  void on(const RecordsLoaded& loaded);
  /// For the standing that the previous daemon of this boot has left.
  void resume(const records::Standing& standing);
  void on(const RecordsStored& stored);
  void on(const WriteRecord& request);
  void on(const RecordRead& read);
  void apply(std::uint32_t from, const RecordMessage& message);
  /// For Timer::record_store.
  void end_pause() { is_paused_ = false; }
  /// The next advance() compares the members and what the agents have read.
  void may_differ() { may_differ_ = true; }

  /// Sends, stores and answers what is due. Returns the instances whose monitors must run.
  std::vector<std::string> advance(bool is_leaving);

  /// `resource` may name an instance of a clone.
  model::RecordView view_of(const std::string& resource) const;
  /// For `status`.
  std::vector<std::string> notices() const;

 private:
  struct Pending {
    std::string resource;
    records::Version version;
  };
  struct Reader {
    std::string instance;
    std::string version;  ///< the last durable one
    std::vector<model::RecordView::Node> others;
  };
  /// Reading the CIB may have to rebuild its tree, so these are kept until it changes.
  struct Configured {
    std::string digest;
    std::map<std::string, bool> is_defined = {};
    std::optional<bool> uses_unfencing = {};
    bool is_pruned = false;
  };

  void follow_membership();
  void answer_pending();
  void erase_orphans();
  std::vector<std::string> outdated_readers();
  bool is_durable(const std::string& resource) const;
  std::vector<model::RecordView::Node> nodes_of(const std::string& resource) const;
  std::vector<model::RecordView::Node> others_of(const std::string& resource) const;
  std::string limitation() const;
  Configured& configured() const;

  Context& node_;
  Clients& clients_;
  RestartRecorder& recorder_;
  records::Ledger ledger_;
  std::uint64_t round_ = 0;
  bool is_used_ = false;
  bool may_differ_ = false;
  bool is_paused_ = false;  ///< after a failed write
  std::string store_failure_;
  std::map<std::uint64_t, Pending> pending_;  ///< by request
  std::map<std::string, Reader> readers_;     ///< by resource
  mutable Configured configured_;
};

}  // namespace mainstay::controller
