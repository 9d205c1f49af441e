// SPDX-License-Identifier: Apache-2.0
// The compact wire form of actions and results. A large transition sends tens of thousands of them,
// and CBOR would take a third of the daemon's time. The other frequent messages can stand between
// them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// Packed messages can be concatenated. None if the message needs a payload of its own.
std::optional<std::string> pack(const Envelope& envelope);

/// Reads a sequence of packed messages, or one message of encode(). Errors: as for decode().
Result<std::vector<Envelope>> decode_all(std::string_view bytes);

}  // namespace mainstay::controller
