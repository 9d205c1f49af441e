// SPDX-License-Identifier: Apache-2.0
// The result of a command that changes the configuration.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// The expected state of a resource after the cluster has completed all actions for a change.
struct Expectation {
  enum class Kind : std::uint8_t { anything, runs, stopped, on_node, off_node };
  std::string resource;
  Kind kind = Kind::anything;
  std::string node = {};
  bool promoted = false;  ///< it is about the instances that are promoted
};

/// A value that must be the effective one after a change. See assignments.h.
struct AssignedValue {
  std::string element;  ///< the tag of the owner of the sets
  std::string owner;    ///< its ID, or the name of a node; empty for a section
  std::string set_tag;
  std::string name;
  std::string value;       ///< empty: the owner must not set it
  bool is_forced = false;  ///< an override is only a warning
};

/// Edits, and the messages about them.
struct CibChange {
  cib::Change edits;
  Strings warnings;                        ///< "Warning: …" without the prefix
  Strings messages;                        ///< printed unchanged after the change is applied
  std::vector<Expectation> expected = {};  ///< for who waits
  std::vector<AssignedValue> assigned = {};
};

}  // namespace mainstay::cib_edit
