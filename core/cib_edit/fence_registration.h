// SPDX-License-Identifier: Apache-2.0
// The devices and levels that stonith_admin registers. Pacemaker keeps them in one fencer's memory.
// Here they are marked elements of the configuration, and these functions change no other element.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// Adds the device, or replaces the one that was registered with that id.
/// Errors: Errc::already_exists if the id belongs to another element.
Result<CibChange> register_device(const cib::Document& cib, const std::string& id,
                                  const std::string& agent, const Options& parameters);
/// No change if the id is unknown. Errors: Errc::already_exists as above.
Result<CibChange> deregister_device(const cib::Document& cib, const std::string& id);

/// Appends the devices to the level. `target` is NAME, @PATTERN or ATTRIBUTE=VALUE.
/// Errors: Errc::invalid_input for an index outside 1 to 9 or without devices; Errc::already_exists
/// if an administrator has configured that level.
Result<CibChange> register_level(const cib::Document& cib, const std::string& target, int index,
                                 const Strings& devices);
/// Index 0 stands for all levels of the target. Errors: Errc::already_exists as above.
Result<CibChange> deregister_level(const cib::Document& cib, const std::string& target, int index);

}  // namespace mainstay::cib_edit
