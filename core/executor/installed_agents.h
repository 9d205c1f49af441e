// SPDX-License-Identifier: Apache-2.0
// Lists the installed agents, and lists them again when one is installed, changed or removed.
#pragma once

#include <functional>
#include <memory>

#include "core/executor/catalog.h"
#include "core/executor/scripts.h"
#include "core/os/system.h"

namespace mainstay::executor {

class InstalledAgents {
 public:
  struct Places {
    std::string host_program;  ///< path of mainstay-agent-host
    std::string plugins;       ///< directory
    ScriptPlaces scripts = {};
  };
  using Listener = std::function<void(Result<Catalog>)>;

  /// The loop calls `listener` within a minute of the construction, and again after each change of
  /// a plugin, a script or a unit. Changes that happen together cause one call. After a failure
  /// that overload can cause, further calls follow at growing intervals until a listing succeeds.
  InstalledAgents(os::System system, Places places, Listener listener);
  ~InstalledAgents() { reader_->kill(); }
  InstalledAgents(const InstalledAgents&) = delete;
  InstalledAgents& operator=(const InstalledAgents&) = delete;

  /// False while a listing runs, or is due because of a change.
  bool settled() const { return !has_changed_ && !reader_->running(); }

 private:
  void read_soon();
  void read_catalog(bool may_retry);
  void on_listing(const Result<ProcessResult>& result, bool may_retry);
  void watch_directories();

  Files& files_;
  Places places_;
  Listener listener_;
  std::unique_ptr<os::DirectoryWatch> watch_;
  std::unique_ptr<os::ProgramRunner> reader_;
  os::Timer delay_;
  Duration pause_{0};  ///< before the next listing; 0 if the last one was conclusive
  bool has_changed_ = false;
};

}  // namespace mainstay::executor
