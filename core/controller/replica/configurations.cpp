// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/configurations.h"

#include <algorithm>
#include <utility>

#include "core/cib/saved_configurations.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

Configurations::Configurations(const ReplicatedCib& cib, const cib::Accepted& accepted,
                               cib::Lineage lineage)
    : cib_(cib), accepted_(accepted) {
  record_current();
  set_lineage(std::move(lineage));
}

void Configurations::set_lineage(cib::Lineage lineage) {
  lineage_ = lineage.empty() ? cib::Lineage{{fingerprint(digest()), 0}} : std::move(lineage);
  last_author_.clear();
}

void Configurations::extend_lineage(std::string author) {
  if (!author.empty() && author == last_author_) {
    ++lineage_.back().length;
  } else {
    cib::add_branch(lineage_, fingerprint(digest(), lineage_.back().id));
    last_author_ = std::move(author);
  }
}

bool Configurations::is_current(const Past& past) const {
  const cib::Version version = cib_.document().version();
  return past.admin_epoch == version.admin_epoch && past.epoch == version.epoch;
}

void Configurations::review(std::optional<std::uint64_t> confirmed_ring) {
  const cib::Version version = cib_.document().version();
  std::string author = std::exchange(author_, {});
  if (confirmed_ring) {
    accepted_ = {.ring = std::max(accepted_.ring, *confirmed_ring),
                 .version = {version.admin_epoch, version.epoch, 0}};
  }
  if (!is_current(past_.back())) {
    record_current();
    extend_lineage(std::move(author));
  }
}

void Configurations::record_current() {
  const cib::Version version = cib_.document().version();
  past_.push_back({version.admin_epoch, version.epoch, cib_.document().digest()});
  if (past_.size() > kPastConfigurations) {
    past_.erase(past_.begin());
  }
  saved_ = cib::saved_configurations(cib_.document());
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
  return std::ranges::contains(done_, fingerprint(once));
}

void Configurations::note_done(const std::string& once) {
  done_.erase(done_.begin(), done_.begin() + (done_.size() == kDoneChanges ? 1 : 0));
  done_.push_back(fingerprint(once));
}

void Configurations::check(Invariants& invariants) const {
  invariants.require(is_current(past_.back()), "the newest digest is that of the configuration");
  invariants.require(!lineage_.empty() && lineage_.size() <= cib::kMaxBranches,
                     "a configuration has a lineage of limited size");
  invariants.require(past_.size() <= kPastConfigurations && done_.size() <= kDoneChanges,
                     "the lists of past configurations and changes keep their limits");
}

}  // namespace mainstay::controller
