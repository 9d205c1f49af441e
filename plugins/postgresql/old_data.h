// SPDX-License-Identifier: Apache-2.0
// Keeps what a repair replaces. Each directory of the database has a sibling with the suffix
// ".mainstay" for that. Only its subdirectories named obsolete-* are ever deleted.
#pragma once

#include <string>
#include <vector>

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// A new name for a subdirectory of that sibling: `kind`, the time and a random part.
std::string dated_name(const char* kind);

/// Creates that subdirectory beside `root`.
Path make_aside(const Site& site, const Path& root, const std::string& name);

/// Creates a directory that belongs to the database's user, unless it exists.
void make_owned_directory(const Site& site, const Path& directory);

/// What belongs to the database in one of its directories.
std::vector<Path> contents_of(const Site& site, const Path& root, bool is_tablespace);

/// An interrupted call can be repeated with the same name. It throws if the space is lacking.
void move_aside(const Site& site, const Path& root, bool is_tablespace, const std::string& name);

/// Copies the WAL from `fork` to the end of the data, and the WAL that is not archived.
void save_diverged_wal(const Site& site, const Data& data, Position fork);

/// Makes everything on the file system of the directory durable.
void sync_file_system(const Site& site, const Path& directory);

bool has_obsolete_data(const Site& site);
void delete_obsolete_data(const Site& site);

}  // namespace mainstay::postgresql
