// SPDX-License-Identifier: Apache-2.0
// What a command that changes the configuration comes to.
#pragma once

#include <cstdint>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// What is to be true of a resource once the cluster has done all that a change leads to.
struct Expectation {
  enum class Kind : std::uint8_t { anything, runs, stopped, on_node, off_node };
  std::string resource;
  Kind kind = Kind::anything;
  std::string node = {};
  bool promoted = false;  ///< it is about the instances that are promoted
};

/// Edits, and what is to be told about them.
struct CibChange {
  cib::Change edits;
  Strings warnings;                        ///< "Warning: …" without the prefix
  Strings messages;                        ///< said as they are, once it is done
  std::vector<Expectation> expected = {};  ///< for who waits
};

}  // namespace mainstay::cib_edit
