// SPDX-License-Identifier: Apache-2.0
// The link over corosync's CPG, quorum, cmap and cfg services: the C libraries' callbacks turned
// into values. No policy here.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "core/membership/link.h"

namespace mainstay::membership {

/// Threading: one thread. There is no way to close it that does not wait for corosync: it stays
/// open until the process ends, and the members see the process go if it had not left.
class CorosyncLink final : public Link {
 public:
  /// Connects and begins to track quorum and nodelist. Errc::unavailable: not now.
  static Result<std::unique_ptr<CorosyncLink>> open();

  int cpg_fd() const { return cpg_fd_; }
  int quorum_fd() const { return quorum_fd_; }
  int cmap_fd() const { return cmap_fd_; }
  int cfg_fd() const { return cfg_fd_; }

  /// Call it when cfg_fd() is readable. Objects to each request that corosync halts, as from
  /// `corosync-cfgtool -H`. corosync overrules that for a forced request. Errors: it is gone.
  Status refuse_halt() const;

  /// Whether the last configuration() has a quorum device.
  bool has_device() const { return has_device_; }
  /// Whether that device gives this node no vote. None if corosync cannot answer now.
  std::optional<bool> is_device_silent();

  Process self() const override { return self_; }
  Result<Sent> join() override;
  Result<Sent> leave() override;
  Result<Sent> send(std::string_view payload) override;
  Result<std::optional<CpgEvent>> take_cpg() override;
  Result<std::vector<QuorumChanged>> take_quorum() override;
  Result<bool> take_configuration_changed() override;
  Result<Configuration> configuration() override;

 private:
  struct Callbacks;

  CorosyncLink() = default;
  Status open_cpg();
  Status open_quorum();
  Status open_cmap();
  Status open_cfg();
  Duration patience() const;

  std::uint64_t cpg_ = 0;
  std::uint64_t quorum_ = 0;
  std::uint64_t cmap_ = 0;
  std::uint64_t cfg_ = 0;
  std::optional<std::uint64_t> votequorum_;  ///< opened only for a quorum device
  bool has_device_ = false;
  int cpg_fd_ = -1;
  int quorum_fd_ = -1;
  int cmap_fd_ = -1;
  int cfg_fd_ = -1;
  Process self_;
  std::deque<CpgEvent> cpg_events_;
  std::vector<QuorumChanged> quorum_events_;
  bool configuration_changed_ = false;
};

}  // namespace mainstay::membership
