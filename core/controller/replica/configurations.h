// SPDX-License-Identifier: Apache-2.0
// A replica's record of its recent configurations and changes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/invariants.h"
#include "core/cib/accepted.h"
#include "core/cib/lineage.h"
#include "core/controller/replica/replicated_cib.h"

namespace mainstay::controller {

class Configurations {
 public:
  static constexpr std::size_t kPastConfigurations = 32;
  static constexpr std::size_t kDoneChanges = 256;

  /// Without a `lineage`, the configuration has no known ancestor.
  Configurations(const ReplicatedCib& cib, const cib::Accepted& accepted, cib::Lineage lineage);

  const cib::Accepted& accepted() const { return accepted_; }
  /// Never empty.
  const cib::Lineage& lineage() const { return lineage_; }
  /// The session that has made the last change; empty if it is unknown.
  const std::string& last_author() const { return last_author_; }
  /// See cib::saved_configurations(). Reading it wakes no CIB.
  const std::map<std::string, std::string>& saved() const { return saved_; }
  /// Digest of the stored form, computed once per configuration.
  const std::string& digest() const { return past_.back().digest; }
  /// Whether a configuration of that version and digest was once ours; unknown when too old.
  std::optional<bool> had(const cib::Version& version, const std::string& digest) const;
  /// Whether one of the last kDoneChanges changes that had a key had this one.
  bool has_done(const std::string& once) const;

  /// Call it when the configuration or QuorumInfo::ring may have changed.
  void review(std::optional<std::uint64_t> confirmed_ring);
  void set_accepted(const cib::Accepted& accepted) { accepted_ = accepted; }
  void set_lineage(cib::Lineage lineage);
  /// The next review() attributes a change to this session.
  void set_author(std::string session) { author_ = std::move(session); }
  void note_done(const std::string& once);

  void code(Codec& codec);
  void check(Invariants& invariants) const;

 private:
  struct Past {
    std::uint64_t admin_epoch = 0;
    std::uint64_t epoch = 0;
    std::string digest;
  };
  friend void fields(Codec& codec, Past& past);
  bool is_current(const Past& past) const;
  void record_current();
  void extend_lineage(std::string author);

  const ReplicatedCib& cib_;
  std::vector<Past> past_;  ///< the oldest first
  cib::Accepted accepted_;
  cib::Lineage lineage_;
  std::string last_author_;  ///< of the last branch; empty if no change may continue it
  std::string author_;
  std::map<std::string, std::string> saved_;
  std::vector<std::uint64_t> done_;  ///< fingerprints of keys, the oldest first
};

}  // namespace mainstay::controller
