// SPDX-License-Identifier: Apache-2.0
// Other programs write cib.xml while the daemon is stopped, as they do with Pacemaker's.
#pragma once

#include <string>

#include "core/base/files.h"
#include "core/base/result.h"

namespace mainstay::cib_store {

struct Reconciled {
  enum class Outcome {
    unchanged,         ///< cib.xml is the daemon's own, or load_newest() must deal with it
    adopted,           ///< the edit is now the newest generation
    adopted_in_doubt,  ///< the same, but it has probably overwritten a change that had no copy
    rejected,          ///< the last stored configuration is back in place
  };
  Outcome outcome = Outcome::unchanged;
  std::string reason = {};  ///< for the rejection
  std::string saved = {};   ///< the path to which the rejected file was moved
};

/// Must run before load_newest(), with the directory locked. An edit is a valid CIB that has no
/// digest, or whose cib.xml.sig was removed. It is adopted unless its version is older than the
/// last stored one, or than the newest checkpoint if the store has no copy of that. Neither file is
/// lost: the replaced configuration becomes a checkpoint, and a rejected file is backed up. Fails
/// if a file cannot be written. Must not run on the event loop.
Result<Reconciled> reconcile_external_edit(Files& files, const std::string& directory);

}  // namespace mainstay::cib_store
