// SPDX-License-Identifier: Apache-2.0
// `resource move`: a constraint that is there until the resource has arrived. What would come of it
// is known before anything is stopped.
#pragma once

#include <string>

#include "core/cib_edit/cib_change.h"

namespace mainstay::forecast {

struct Move {
  std::string resource;   ///< the group or clone, when a part of it was named
  std::string to;         ///< empty: anywhere else
  bool promoted = false;  ///< it is the role that moves, from one instance to another
  std::string from = {};

  /// `nodes`: where it is active, or promoted.
  bool has_arrived(const Strings& nodes) const;
};

/// With what it is that moves, and from where. Errors: it does not exist or run, is there already,
/// or is nothing that can be moved.
Result<Move> plan_move(const cib::Document& cib, LocalTime now, Move wanted);

Result<cib_edit::CibChange> constraint_for(const cib::Document& cib, const Move& move);
Result<cib_edit::CibChange> without_constraint(const cib::Document& cib, const Move& move);

/// Whether it would arrive, and stay without the constraint. With `strict`, nothing else may happen
/// then either. Errors: Errc::conflict describes what would happen instead.
Status foresee(const cib::Document& cib, LocalTime now, const Move& move, bool strict);

}  // namespace mainstay::forecast
