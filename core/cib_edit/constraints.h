// SPDX-License-Identifier: Apache-2.0
// Constraints between two resources, and of a resource with a ticket; with pcs's ids.
#pragma once

#include <string_view>

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// "[start] VIP then [start] Web [kind=…] [symmetrical=…] [require-all=…] [id=…]".
Result<CibChange> add_order(const cib::Document& cib, const Strings& args, bool force);

/// "[ROLE] Web with [ROLE] VIP [SCORE] [id=…] [score=…]".
Result<CibChange> add_colocation(const cib::Document& cib, const Strings& args, bool force);

/// "TICKET [ROLE] Web [loss-policy=…] [id=…]".
Result<CibChange> add_ticket(const cib::Document& cib, const Strings& args, bool force);

/// By the resources that they are between.
Result<CibChange> delete_colocations(const cib::Document& cib, const std::string& one,
                                     const std::string& other);
Result<CibChange> delete_orders(const cib::Document& cib, const Strings& resources);
Result<CibChange> delete_tickets(const cib::Document& cib, const std::string& ticket,
                                 const std::string& resource);

/// By their ids, or by those of their rules. `tag`: only constraints of that kind ("rsc_location").
Result<CibChange> delete_constraints(const cib::Document& cib, const Strings& ids,
                                     std::string_view tag = {});

/// A constraint whose last rule goes, goes, too.
Result<CibChange> delete_rules(const cib::Document& cib, const Strings& ids);

}  // namespace mainstay::cib_edit
