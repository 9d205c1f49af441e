// SPDX-License-Identifier: Apache-2.0
// A remote or guest node that the cluster has never reached may run anything. It cannot be probed
// before its connection has started, and Pacemaker's graph does not always wait for that.
#pragma once

#include "core/cib/document.h"
#include "core/controller/transition/transition.h"

namespace mainstay::controller {

/// Makes starts and promotions wait until each such node is connected, is fenced or has lost its
/// container. If the transition does none of that, they are blocked. Stops, demotions and
/// migrations wait only for the connections.
void order_after_unseen_nodes(Transition& transition, const cib::Document& document);

}  // namespace mainstay::controller
