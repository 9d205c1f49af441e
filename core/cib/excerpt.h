// SPDX-License-Identifier: Apache-2.0
// Parts and cheap copies of a CIB, for readers that must not cost as much as the whole tree.
#pragma once

#include <cstddef>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

/// With more elements, the scheduler takes several milliseconds to read a CIB.
inline constexpr std::size_t kLargeCib = 2'000;

/// Visits at most `limit` + 1 elements.
bool has_more_elements(const Document& document, std::size_t limit);

/// A copy that is at rest, so that the thread that reads it builds its tree.
Document resting_copy(const Document& document);

/// Reads the compact text of a daemon. That text needs none of the checks of Document::parse(),
/// which take as long as parsing. Errors: invalid_input if it is not the XML of a CIB.
Result<Document> parse_compact_text(std::string text);

/// The text of a CIB with only the cluster options, and the entry and the transient attributes of
/// one node, or of all nodes if `node` is empty. A document at rest stays at rest. ACLs are
/// ignored.
std::string attributes_text(const Document& document, const std::string& node);

/// Whether the node has a node_state that records its membership or its connection.
bool has_recorded_state(const Document& document, const std::string& node);

}  // namespace mainstay::cib
