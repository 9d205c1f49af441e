// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/configurations.h"

#include <algorithm>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

Configurations::Configurations(const ReplicatedCib& cib, const cib::Accepted& accepted)
    : cib_(cib), accepted_(accepted) {
  review(std::nullopt);
}

bool Configurations::is_current(const Past& past) const {
  const cib::Version version = cib_.document().version();
  return past.admin_epoch == version.admin_epoch && past.epoch == version.epoch;
}

void Configurations::review(std::optional<std::uint64_t> confirmed_ring) {
  const cib::Version version = cib_.document().version();
  if (confirmed_ring) {
    accepted_ = {.ring = std::max(accepted_.ring, *confirmed_ring),
                 .version = {version.admin_epoch, version.epoch, 0}};
  }
  if (!past_.empty() && is_current(past_.back())) {
    return;
  }
  past_.push_back({version.admin_epoch, version.epoch, cib_.document().digest()});
  if (past_.size() > kPastConfigurations) {
    past_.erase(past_.begin());
  }
}

std::optional<bool> Configurations::had(const cib::Version& version,
                                        const std::string& digest) const {
  for (const Past& past : past_) {
    if (past.admin_epoch == version.admin_epoch && past.epoch == version.epoch) {
      return past.digest == digest;
    }
  }
  return std::nullopt;
}

bool Configurations::has_done(const std::string& once) const {
  return std::find(done_.begin(), done_.end(), fingerprint(once)) != done_.end();
}

void Configurations::note_done(const std::string& once) {
  done_.erase(done_.begin(), done_.begin() + (done_.size() == kDoneChanges ? 1 : 0));
  done_.push_back(fingerprint(once));
}

void Configurations::check(Invariants& invariants) const {
  invariants.require(is_current(past_.back()), "the newest digest is that of the configuration");
  invariants.require(past_.size() <= kPastConfigurations && done_.size() <= kDoneChanges,
                     "the lists of past configurations and changes keep their limits");
}

}  // namespace mainstay::controller
