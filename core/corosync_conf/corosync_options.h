// SPDX-License-Identifier: Apache-2.0
// Options of corosync.conf that stand there by themselves, in the words of pcs: of its transport,
// of totem and of the quorum.
#pragma once

#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/corosync_conf/conf_section.h"

namespace mainstay::corosync_conf {

/// "totem token=10000 crypto cipher=aes128": keywords and what follows each; without one first.
struct KeywordArgs {
  std::string keyword;
  Strings args;
};
std::vector<KeywordArgs> by_keyword(const Strings& args,
                                    std::initializer_list<std::string_view> keywords);

/// Options that stand in one section behind one prefix: "cipher" of "crypto" is "crypto_cipher".
struct OptionGroup {
  std::string_view keyword;  ///< "crypto"
  const char* section;
  std::string_view prefix;
  std::span<const std::string_view> names;
};
std::span<const OptionGroup> option_groups();

Options options_in(const ConfSection& conf, const OptionGroup& group);
/// Errors: an unknown keyword or option; a value that corosync would read otherwise.
Status put_options(ConfSection& conf, const std::string& keyword, const Strings& args);
/// Whether corosync reads them only when it starts.
bool need_a_start(const std::string& keyword, const Strings& args);

/// Parses NAME=VALUE arguments. `what` names them in errors: an option that is not `known`, or a
/// value that corosync would misread.
Result<Options> known_options(const Strings& args, const std::string& what,
                              std::span<const std::string_view> known);
Status check_option(const std::string& name, const std::string& value, const std::string& what,
                    std::span<const std::string_view> known);

/// A sentence without a remedy if the messages between the nodes are not encrypted; else empty.
std::string missing_encryption(const ConfSection& conf);

}  // namespace mainstay::corosync_conf
