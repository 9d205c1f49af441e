// SPDX-License-Identifier: Apache-2.0
// Records the object that a resource's parameters named when the resource started.
//
// A name can resolve to another object later: udev moves a link, a route selects another interface.
// The stop must still undo the start, so it needs the object and not only the name.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "core/agent/mainstay_agent.h"

namespace mainstay::state {

/// A symbolic link in the state directory, so that each access is one system call. It survives a
/// restart of the agent host, and a reboot removes it. Threading: one action of a resource at a
/// time.
class StartRecord {
 public:
  /// `names` are the configured values that identify the object. The resource's ID is not among
  /// them, because one resource can be probed with old and with new parameters.
  StartRecord(const agent::ActionContext& context, std::initializer_list<std::string_view> names);

  std::optional<std::string> read() const;
  /// Logs a warning if the record cannot be written. `text` must not be empty.
  void write(const std::string& text) const;
  void remove() const;

 private:
  const agent::ActionContext& context_;
  std::string path_;
};

}  // namespace mainstay::state
