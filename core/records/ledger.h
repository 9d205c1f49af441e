// SPDX-License-Identifier: Apache-2.0
// One node's part in keeping the records durable. Pure. tests/model/records.pml specifies the
// rules.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include "core/base/result.h"
#include "core/records/record.h"

namespace mainstay::records {

using NodeIds = std::set<std::uint32_t>;

struct Membership {
  /// Equal on all members, and new whenever a daemon has joined or left.
  std::uint64_t round = 0;
  NodeIds members = {};
  NodeIds down = {};                                  ///< fenced, or left cleanly
  std::map<std::uint32_t, std::uint64_t> votes = {};  ///< of all configured nodes
};

/// Must outlast a restart of the daemon, but neither a reboot nor a clean stop. It proves that no
/// other partition has continued as the survivor, because that requires this node to be down.
struct Standing {
  bool was_open = false;
  NodeIds forced_members = {};
  std::map<std::string, std::uint64_t> takeovers = {};  ///< the origins, by resource
  bool operator==(const Standing&) const = default;
};

struct Offer {
  Copy copy;
  Standing standing;
  /// Members see a new node list at different times, but must merge the copies in the same way.
  std::map<std::uint32_t, std::uint64_t> votes = {};
};
/// The sender has all changes up to that serial on disk. Serial 0 is the promise.
struct Stored {
  std::uint64_t serial = 0;
};
struct Open {};
struct Write {
  std::string resource;
  Version expected;
  std::string value;
  /// For a takeover: an ID that no other one has. It has no effect in an open term.
  std::uint64_t origin = 0;
};
struct Message {
  std::uint64_t round = 0;
  std::variant<Offer, Stored, Open, Write> body;
};

class Ledger {
 public:
  Ledger(std::uint32_t self, Copy stored, Standing standing = {});

  /// A new round must be given at its place in the message order.
  void set_membership(Membership membership);

  /// The message to broadcast for a write. Errors: limit_exceeded; unavailable if the record cannot
  /// be written now. A takeover requires that all other nodes are members or down.
  Result<Message> prepare(Write write) const;
  /// The next message that this node must broadcast, if any.
  std::optional<Message> take_message();
  /// For every ordered message. A Write that takes effect returns its version. It has succeeded
  /// only when is_durable() holds in the same round. Errors: conflict, limit_exceeded.
  Result<Version> apply(std::uint32_t from, const Message& message);

  /// The copy that must be written to disk, if any. One write runs at a time. A failed one
  /// is due again at once, so the caller must pause.
  std::optional<Copy> take_copy_to_store();
  void store_ended(bool has_succeeded);

  Record record_of(const std::string& resource) const { return copy_.record_of(resource); }
  /// Whether no later partition can have an older value, or an earlier write that this one lacks.
  /// Only a takeover overrules that. A record that is not durable permits nothing.
  bool is_durable(const std::string& resource) const;
  const Copy& copy() const { return copy_; }
  const Standing& standing() const { return standing_; }
  /// Must be called before the other nodes can take this one as down.
  void give_up_standing() { standing_ = {}; }

 private:
  /// The state of one round.
  struct Round {
    std::map<std::uint32_t, Offer> offers;  ///< until all have arrived
    bool is_exchanged = false;
    bool is_open = false;
    NodeIds witnesses;
    bool has_continuer = false;
    std::uint64_t serial = 0;
    std::map<std::uint32_t, std::uint64_t> stored;  ///< by member, as reported
    std::optional<std::uint64_t> own_stored;
    bool has_offered = false;
    bool must_report = false;
    bool has_sent_open = false;
  };
  struct Storing {
    std::uint64_t round = 0;
    std::uint64_t serial = 0;
  };

  void exchange();
  void open();
  Result<Version> write(const Write& write);
  bool is_forced(const std::string& resource) const;
  bool may_read(const Membership& membership) const;
  bool may_write(const NodeIds& holders) const;
  NodeIds holders_of(std::uint64_t serial) const;

  std::uint32_t self_;
  Copy copy_;
  Standing standing_;
  Membership membership_;
  Round round_;
  std::optional<Storing> storing_;
};

}  // namespace mainstay::records
