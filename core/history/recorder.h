// SPDX-License-Identifier: Apache-2.0
// Turns a member's observations into the facts of the history.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/cib/document.h"
#include "core/history/fact.h"
#include "core/history/inventory.h"
#include "core/model/observation.h"

namespace mainstay::history {

/// An action costs one lookup. The CIB is read only when recording begins, when the cluster becomes
/// idle after a change, and in review().
class Recorder {
 public:
  struct Moment {
    const cib::Document& cib;
    LocalTime now;
    Duration detection{0};  ///< the time that corosync takes to report a lost node
    const Result<Inventory>* inventory = nullptr;  ///< if set, it is used instead of `cib`
  };

  void observe(const model::observed::Observation& observation, std::uint64_t position,
               const Moment& moment);
  /// Takes up configuration changes in a cluster that does not become idle.
  void review(const Moment& moment);
  void checkpoint(WallTime now);
  void heartbeat(WallTime now);

  bool is_recording() const { return members_.has_value(); }
  /// Whether the next Idle reads the CIB.
  bool is_busy() const { return is_busy_; }
  bool needs_review() const { return is_reconfigured_; }
  /// The caller removes the facts that it has written.
  std::deque<Fact>& facts() { return facts_; }

 private:
  void on(const model::observed::Membership& members, const Moment& moment);
  void on(const model::observed::Detached&, const Moment& moment);
  void on(const model::observed::Idle&, const Moment& moment);
  void on(const model::observed::CibChanged& change, const Moment& moment);
  void on(const model::observed::Withdrawal& action, const Moment& moment);
  void on(const model::observed::ActionEnded& action, const Moment& moment);
  void on(const model::observed::FencingRequested& request, const Moment& moment);
  void on(const model::observed::PowerOffAttempt& attempt, const Moment& moment);
  void on(const model::FencingEvent& result, const Moment& moment);
  void on_presence(const std::string& node, model::observed::Presence now, Duration detection);
  void on_probe(const model::observed::ActionEnded& action);
  void on_failure(const model::observed::ActionEnded& action);
  void strand(const std::string& node, Duration lead);
  void reconcile(const Moment& moment, bool is_idle);
  std::string promoted_role_of(const std::string& resource) const;
  std::string service_of(const std::string& resource, const std::string& task) const;
  void add(Fact fact);

  std::optional<model::observed::Membership> members_;
  Inventory services_;
  std::map<std::string, WallTime>
      power_offs_;  ///< by node: the earliest moment, while it is fenced
  std::deque<Fact> facts_;
  WallTime now_;
  std::uint64_t position_ = 0;
  bool is_busy_ = false;  ///< something has happened since the cluster was idle
  bool is_reconfigured_ = false;
};

}  // namespace mainstay::history
