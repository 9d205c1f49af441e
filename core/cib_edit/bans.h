// SPDX-License-Identifier: Apache-2.0
// Constraints that `resource ban` and `move` make, and their removal.
#pragma once

#include <optional>

#include "core/base/time.h"
#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// The role that such a constraint bans or attracts.
enum class BannedRole { any, promoted };

/// cli-ban-RES-on-NODE / cli-prefer-RES, as crm_resource makes them; for ever, or until then.
Result<CibChange> ban(const cib::Document& cib, const std::string& resource,
                      const std::string& node, const std::optional<WallTime>& until = {},
                      BannedRole role = BannedRole::any);
Result<CibChange> prefer(const cib::Document& cib, const std::string& resource,
                         const std::string& node, const std::optional<WallTime>& until = {},
                         BannedRole role = BannedRole::any);
/// A ban for a moment, beside those that are there; and its end.
Result<CibChange> pause_on(const cib::Document& cib, const std::string& resource,
                           const std::string& node);
Result<CibChange> resume_on(const cib::Document& cib, const std::string& resource,
                            const std::string& node);
/// The temporary constraint that moves a resource to `to`, or from `from` if `to` is empty. It
/// replaces the constraints of earlier commands that would oppose the move.
Result<CibChange> begin_move(const cib::Document& cib, const std::string& resource,
                             const std::string& from, const std::string& to, BannedRole role);
/// Removes only that constraint.
CibChange end_move(const cib::Document& cib, const std::string& resource, const std::string& from,
                   const std::string& to);
/// Removes cli-ban-* and cli-prefer-* of a resource; an empty node means all. With a time only
/// those that have ended by then.
Result<CibChange> clear_bans(const cib::Document& cib, const std::string& resource,
                             const std::string& node,
                             const std::optional<LocalTime>& expired_at = {});

}  // namespace mainstay::cib_edit
