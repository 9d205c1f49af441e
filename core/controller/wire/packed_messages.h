// SPDX-License-Identifier: Apache-2.0
// The wire form of actions and results with Feature::packed_messages. A large transition sends tens
// of thousands of them, and CBOR would take a third of the daemon's time. With
// Feature::merged_messages, the other frequent messages can stand between them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// Packed messages can be concatenated. None if the message needs a payload of its own at that
/// protocol level.
std::optional<std::string> pack(const Envelope& envelope, int level = kLevel);

/// Reads a sequence of packed messages, or one message of encode(), as a release of that
/// protocol level does. Errors: as for decode().
Result<std::vector<Envelope>> decode_all(std::string_view bytes, int level = kLevel);

}  // namespace mainstay::controller
