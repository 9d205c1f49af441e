// SPDX-License-Identifier: Apache-2.0
// The wire form of actions and results with Feature::packed_messages. A large transition sends tens
// of thousands of them, and CBOR would take a third of the daemon's time.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// None unless the message is RunActions or OperationResult. Packed messages can be concatenated.
std::optional<std::string> pack(const Envelope& envelope);

/// Reads a sequence of packed messages, or one message of encode(), as a release of that
/// protocol level does. Errors: as for decode().
Result<std::vector<Envelope>> decode_all(std::string_view bytes, int level = kLevel);

}  // namespace mainstay::controller
