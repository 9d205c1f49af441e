// SPDX-License-Identifier: Apache-2.0
// The earlier configurations that this node has stored.
#pragma once

#include <string>
#include <vector>

#include "core/cib_store/cib_store.h"

namespace mainstay::cli {

/// The newest first. Errors: this user cannot read the store.
Result<std::vector<cib_store::Generation>> checkpoints();

/// `word` is the checkpoint's number. Errors: Errc::not_found, or the file is unreadable or
/// damaged.
Result<cib::Document> load_checkpoint(const std::string& word);

}  // namespace mainstay::cli
