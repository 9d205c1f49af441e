// SPDX-License-Identifier: Apache-2.0
// A loaded plugin.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "core/agent/mainstay_agent.h"
#include "core/base/result.h"

namespace mainstay::executor::host {

/// Keeps the shared object loaded; the table is valid as long.
class PluginLibrary {
 public:
  /// Loads a plugin and checks its table, the version before anything else. The error says what is
  /// wrong with the file.
  static Result<PluginLibrary> load(const std::string& file);

  const agent::abi::Plugin& table() const { return *table_; }
  /// The first digits of the SHA-256 sum of the loaded file; empty if it could not be read.
  const std::string& digest() const { return digest_; }

 private:
  PluginLibrary(std::shared_ptr<void> library, const agent::abi::Plugin* table, std::string digest)
      : library_(std::move(library)), table_(table), digest_(std::move(digest)) {}

  std::shared_ptr<void> library_;
  const agent::abi::Plugin* table_;
  std::string digest_;
};

}  // namespace mainstay::executor::host
