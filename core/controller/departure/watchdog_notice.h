// SPDX-License-Identifier: Apache-2.0
// The cluster's record of this node's watchdog. Other nodes treat this node as fenced after the
// watchdog's timeout if they find its transient attribute or its record in the configuration. A
// node that leaves unmanaged resources active may stop its watchdog only after it has removed both.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "core/controller/local/attribute_sender.h"
#include "core/controller/storage/configuration_storage.h"

namespace mainstay::controller {

class WatchdogNotice {
 public:
  WatchdogNotice(Context& node, AttributeSender& attributes, const ConfigurationStorage& storage)
      : node_(node), attributes_(attributes), storage_(storage) {}

  /// Corrects the record in the configuration, if this partition may change that.
  void record();
  /// After each event.
  void follow_maintenance();

  /// For a node that leaves. Returns false while its leave message must wait for the withdrawal.
  bool withdraw();
  /// See Left::watchdog_withdrawn.
  bool is_withdrawn() const;
  void cancel_withdrawal() { withdraws_until_.reset(); }

 private:
  Context& node_;
  AttributeSender& attributes_;
  const ConfigurationStorage& storage_;
  /// The digest of the configuration and the maintenance mode at follow_maintenance().
  std::pair<std::string, bool> checked_;
  /// Every later quorum has a configuration without the record of this node's watchdog.
  bool is_unrecorded_ = false;
  /// Set when the node leaves unmanaged resources active: the end of the time in which it tries to
  /// withdraw its watchdog.
  std::optional<TimePoint> withdraws_until_;
};

}  // namespace mainstay::controller
