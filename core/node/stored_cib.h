// SPDX-License-Identifier: Apache-2.0
// Opens the stored configuration when mainstayd starts.
#pragma once

#include <string>

#include "core/cib_store/cib_store.h"

namespace mainstay::node {

struct StoredCib {
  cib_store::Loaded loaded;
  bool is_lost = false;      ///< no configuration was readable, so `loaded` is empty
  std::string records = {};  ///< see cib_store::read_records()
};

/// The caller must hold the directory's lock. An edit by another program is adopted or rejected
/// first. Problems are logged, and are in the notices of the result. Fails if the directory is
/// unreadable, or if all files are damaged and the node has no cluster to replace them.
Result<StoredCib> open_store(Files& files, const std::string& directory, bool has_cluster);

}  // namespace mainstay::node
