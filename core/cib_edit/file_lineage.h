// SPDX-License-Identifier: Apache-2.0
// The origin of a CIB file that was saved from a cluster and then edited. Each edit raises the
// file's epoch, as in Pacemaker, so the epoch cannot show that the file lacks a change of the
// cluster. A comment at the end of the file therefore keeps the version that was saved, and a short
// digest of each configuration that the file has had:
//
//   <!-- mainstay lineage: 0 12 5f0c2a71 9be41d03 -->
#pragma once

#include <string>
#include <string_view>

#include "core/cib/document.h"

namespace mainstay::cib_edit {

/// Returns the comment for a file with the text `old_text`, whose CIB is edited from `before` to
/// `after`. It is empty for a file that no cluster has written.
std::string lineage_comment(std::string_view old_text, const cib::Document& before,
                            const cib::Document& after);

/// Whether the file has such a comment.
bool has_lineage(std::string_view text);

/// Whether `cluster` has changed since the file was saved, other than by a push of this file
/// or by the records that mainstayd writes when a node starts.
/// `text` and `file` are the same file.
bool lacks_changes(std::string_view text, const cib::Document& file, const cib::Document& cluster);

}  // namespace mainstay::cib_edit
