// SPDX-License-Identifier: Apache-2.0
// Fencings as JSON. For core/ipc only.
#pragma once

#include "core/fencing/record.h"
#include "core/ipc/json_fields.h"

namespace mainstay::ipc {

Json to_json(const fencing::Fencing& fencing);
fencing::Fencing fencing_from(const Json& json);
Json to_json(const fencing::PastFencing& past);
fencing::PastFencing past_fencing_from(const Json& json);

}  // namespace mainstay::ipc
