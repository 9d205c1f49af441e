// SPDX-License-Identifier: Apache-2.0
// Which agents are installed, also when they come, change or go.
#pragma once

#include <memory>

#include "core/executor/catalog_reader.h"
#include "core/executor/scripts.h"

namespace mainstay::executor {

class InstalledAgents {
 public:
  struct Places {
    std::string host_program;  ///< path of mainstay-agent-host
    std::string plugins;       ///< directory
    ScriptPlaces scripts = {};
  };

  /// `told` takes the catalog of plugins from the reactor: soon after the construction, and again
  /// soon after something has happened to a plugin, a script or a unit. What happens together is
  /// told once.
  InstalledAgents(boost::asio::io_context& reactor, TimerService& timers, Places places,
                  CatalogReader::Callback reported);
  ~InstalledAgents();
  InstalledAgents(const InstalledAgents&) = delete;
  InstalledAgents& operator=(const InstalledAgents&) = delete;

  /// False: there is more to tell.
  bool settled() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace mainstay::executor
