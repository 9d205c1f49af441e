// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/unlogged_tables.h"

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::postgresql {
namespace {

Strings tables_in(const Site& site, const std::string& database) {
  Strings names;
  try {
    Session session = site.server.connect(site.limit(kQueryPatience), database);
    for (const Row& row :
         session.query("SELECT current_database() || '.' || oid::regclass FROM pg_class "
                       "WHERE relpersistence = 'u' AND relkind = 'r' ORDER BY 1",
                       site.limit(kQueryPatience))) {
      names.push_back(row.text(0));
    }
  } catch (const Failure&) {  // The database may refuse connections.
    names.push_back(database + ".*");
  }
  return names;
}

}  // namespace

void UnloggedTables::refresh(const Site& site, Session& session) {
  constexpr std::size_t kRoom = 44;
  constexpr int kPauseFactor = 500;
  const Clock::time_point start = Clock::now();
  if (start < next_) {
    return;
  }
  Strings tables;
  for (const std::string& directory : site.files.databases_with_unlogged_tables()) {
    const auto oid = parse_number<std::uint32_t>(directory).value_or(0);
    for (const Row& row :
         session.query(formatted("SELECT datname FROM pg_database WHERE oid = {}", oid),
                       site.limit(kQueryPatience))) {
      tables.append_range(tables_in(site, row.text(0)));
    }
  }
  names_.clear();
  std::size_t count = 0;
  while (count < tables.size() && (count == 0 || names_.size() + tables[count].size() < kRoom)) {
    names_ += (count == 0 ? "" : ", ") + tables[count];
    ++count;
  }
  names_ += count < tables.size() ? formatted(" and {} more", tables.size() - count) : "";
  next_ = start + (Clock::now() - start) * kPauseFactor;
}

}  // namespace mainstay::postgresql
