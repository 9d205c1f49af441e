// SPDX-License-Identifier: Apache-2.0
#include "core/client/acting_user.h"

#include <grp.h>
#include <pwd.h>

#include <utility>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"

namespace mainstay::cli {

// NOLINTBEGIN(concurrency-mt-unsafe): one thread
cib::User acting_user(const std::string& name) {
  if (cib::is_one_of(name, {"", "root", "hacluster"})) {
    return {};
  }
  cib::User user{.name = name, .privileged = false};
  const passwd* const entry = ::getpwnam(name.c_str());
  if (entry == nullptr) {
    return user;
  }
  const gid_t primary = entry->pw_gid;
  int count = 0;
  ::getgrouplist(name.c_str(), primary, nullptr, &count);
  std::vector<gid_t> ids(static_cast<std::size_t>(count), primary);
  ::getgrouplist(name.c_str(), primary, ids.data(), &count);
  for (const gid_t id : ids) {
    if (const group* const found = ::getgrgid(id)) {
      user.groups.emplace_back(found->gr_name);
    }
  }
  return user;
}
// NOLINTEND(concurrency-mt-unsafe)

Result<cib::Document> readable_part(cib::Document cib, const cib::User& user) {
  if (!cib::is_restricted(cib, user)) {
    return cib;
  }
  std::string text = cib::readable_text(cib, user);
  if (!text.contains("</cib>")) {
    return fail(Errc::permission_denied,
                "cannot read the CIB: the ACLs give " + user.name +
                    " no permission. Assign a role with 'mainstay acl role assign'");
  }
  return cib::Document::parse(std::move(text), "the readable part of the CIB");
}

Status may_read_everything(const cib::Document& cib, const cib::User& user) {
  const auto readable = readable_part(cib, user);
  const auto elements = [](const cib::Document& of) {
    return of.root().select_nodes(".//*").size();
  };
  if (readable && elements(*readable) == elements(cib)) {
    return Done{};
  }
  return fail(Errc::permission_denied,
              formatted("permission denied: the ACLs do not let {} read the whole CIB. "
                        "Assign a role with read permission on /cib",
                        user.name));
}

}  // namespace mainstay::cli
