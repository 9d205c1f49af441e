// SPDX-License-Identifier: Apache-2.0
// JSON forms of fencings and of the messages about them. As in wire.h, reading throws.
#pragma once

#include "core/controller/messages.h"
#include "core/controller/wire.h"
#include "core/fencing/record.h"

namespace mainstay::controller {

Json to_json(const fencing::Fencing& fencing);
fencing::Fencing read_fencing(const Json& json);
Json to_json(const fencing::PastFencing& past);
fencing::PastFencing read_past_fencing(const Json& json);

Json to_json(const FenceAsked& requested);
FenceAsked read_fence_asked(const Json& json);
Json to_json(const FenceStep& step);
FenceStep read_fence_step(const Json& json);
Json to_json(const FenceStepEnded& ended);
FenceStepEnded read_fence_step_ended(const Json& json);
Json to_json(const FenceEnded& ended);
FenceEnded read_fence_ended(const Json& json);
Json to_json(const PowerOnEnded& ended);
PowerOnEnded read_power_on_ended(const Json& json);

}  // namespace mainstay::controller
