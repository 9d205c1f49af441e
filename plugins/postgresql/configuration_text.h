// SPDX-License-Identifier: Apache-2.0
// The agent's names and lines in PostgreSQL's configuration. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "plugins/postgresql/synchronous_set.h"

namespace mainstay::postgresql {

inline constexpr std::string_view kNamePrefix = "mainstay_ha_";

/// The name of a node's role and slot, and its application_name.
std::string name_for(const std::string& node);

/// A value of synchronous_standby_names that no replica satisfies. Standbys have it, so that
/// commits wait from the first moment after a promotion.
inline constexpr const char* kNoStandby = "mainstay_ha";

/// The names in a value that standby_names() has made. Empty for any other value.
std::vector<std::string> names_in(std::string_view value);

/// The value for `list`. Names that `current` lacks come first, so that every WAL sender shows a
/// new priority when it has read the longer list.
std::string standby_names(const WaitList& list, std::string_view current);

/// `text` is that of postgresql.auto.conf.
std::string with_settings(std::string_view text,
                          const std::map<std::string, std::string>& settings);

/// The addresses from which the roles of the nodes may connect, by role.
using Admitted = std::map<std::string, std::string>;

struct AccessFile {
  Admitted admitted;  ///< by the agent's block
  std::string rest;
};
/// `text` is that of pg_hba.conf.
AccessFile parse_access(std::string_view text);
std::string access_text(const AccessFile& file);
/// Equal for texts that differ only in comments and spacing.
std::string digest_of_rules(std::string_view text);

/// Replaces %p, %f and %% in the setting of that name. The result runs in the data directory.
std::string archive_command(std::string_view setting, const std::string& file);

/// A value in a connection string.
std::string connection_value(std::string_view value);

}  // namespace mainstay::postgresql
