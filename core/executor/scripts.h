// SPDX-License-Identifier: Apache-2.0
// Which scripts and units are installed on this host. Looks at the disk, briefly.
#pragma once

#include <string>
#include <vector>

#include "core/base/files.h"
#include "core/base/saved_state.h"
#include "core/model/agent_name.h"

namespace mainstay::executor {

struct ScriptPlaces {
  std::string ocf_root = "/usr/lib/ocf";
  std::string system_root = {};  ///< in front of /etc, /usr and /run/systemd; for tests

  std::string init_directory() const { return system_root + "/etc/init.d"; }
  std::string fence_directory() const { return system_root + "/usr/sbin"; }
  /// Where Pacemaker's cibsecret keeps what "lrm://" stands for.
  std::string secrets_directory() const { return system_root + RebootState::kSecretsDirectory; }
  /// Where packages and administrators put units; those of /run come and go by themselves.
  std::vector<std::string> unit_directories() const;
};

/// Whether systemd runs this host and knows no such unit: "apache2", "getty@tty1", "data.mount".
bool lacks_unit(Files& files, const ScriptPlaces& places, const std::string& type);

/// True for an ocf, lsb or stonith agent whose script can be run.
bool has_script(Files& files, const ScriptPlaces& places, const model::AgentName& name);

/// Equal for the same contents of a file that was not written to in between; empty: there is none.
std::string file_version(Files& files, const std::string& path);

/// What the class "service" means for this name here, as for Pacemaker: the init script if there is
/// one, else a unit where systemd runs the host; "lsb" or "systemd".
std::string class_of_service(Files& files, const ScriptPlaces& places, const std::string& type);

}  // namespace mainstay::executor
