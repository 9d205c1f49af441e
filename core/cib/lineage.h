// SPDX-License-Identifier: Apache-2.0
// The ancestry of a configuration. Epochs cannot show it, because every partition counts its own.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::cib {

/// Consecutive changes of one author. Every node receives an author's changes in the same order, so
/// two configurations on one branch differ only in how many of them they have.
struct Branch {
  std::uint64_t id = 0;
  std::uint64_t length = 0;
  bool operator==(const Branch&) const = default;
};

/// The oldest branch comes first.
using Lineage = std::vector<Branch>;
inline constexpr std::size_t kMaxBranches = 256;

/// Drops the oldest branch if there are too many.
void add_branch(Lineage& lineage, std::uint64_t id);

/// Whether the `later` configuration was made from the `earlier` one by at least one change. An
/// empty lineage precedes all others. False if more than kMaxBranches branches lie between them.
bool is_ancestor(const Lineage& earlier, const Lineage& later);

/// The stored form of a configuration and, in a comment behind it, its lineage.
std::string with_lineage(const std::string& text, const Lineage& lineage);
/// The content of such a comment; empty without one.
Lineage lineage_in(std::string_view text);

}  // namespace mainstay::cib
