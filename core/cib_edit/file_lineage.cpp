// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/file_lineage.h"

#include <algorithm>
#include <optional>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/words.h"
#include "core/cib/digest.h"
#include "core/cib/print.h"

namespace mainstay::cib_edit {
namespace {

constexpr std::string_view kLineageStart = "<!-- mainstay lineage: ";
constexpr std::size_t kMaxDigests = 1000;
constexpr std::size_t kDigestLength = 8;

struct Lineage {
  cib::Version saved;
  Strings digests;  ///< the oldest first
};

std::optional<Lineage> lineage_in(std::string_view text) {
  const std::size_t start = text.rfind(kLineageStart);
  if (start == std::string_view::npos) {
    return std::nullopt;
  }
  text.remove_prefix(start + kLineageStart.size());
  std::istringstream fields{std::string(text.substr(0, text.find("--")))};
  Lineage lineage;
  if (!(fields >> lineage.saved.admin_epoch >> lineage.saved.epoch)) {
    return std::nullopt;
  }
  for (std::string digest; lineage.digests.size() < kMaxDigests && fields >> digest;) {
    lineage.digests.push_back(digest);
  }
  return lineage;
}

/// Document::digest() includes the version and the author, which a push changes.
std::string content_digest(const cib::Document& document) {
  std::string text;
  cib::print(text, document.root().child("configuration"), 0);
  return cib::md5_hex(text).substr(0, kDigestLength);
}

}  // namespace

std::string lineage_comment(std::string_view old_text, const cib::Document& before,
                            const cib::Document& after) {
  if (!before.root().attribute("cib-last-written")) {
    return "";
  }
  Lineage lineage = lineage_in(old_text).value_or(Lineage{before.version(), {}});
  for (const std::string& digest : {content_digest(before), content_digest(after)}) {
    std::erase(lineage.digests, digest);
    lineage.digests.push_back(digest);
    if (lineage.digests.size() > kMaxDigests) {
      lineage.digests.erase(lineage.digests.begin());
    }
  }
  return formatted("{}{} {} {} -->\n", kLineageStart, lineage.saved.admin_epoch,
                   lineage.saved.epoch, join(lineage.digests, " "));
}

bool has_lineage(std::string_view text) {
  return lineage_in(text).has_value();
}

bool lacks_changes(std::string_view text, const cib::Document& file, const cib::Document& cluster) {
  const std::optional<Lineage> lineage = lineage_in(text);
  if (!lineage ||
      cib::Version{cluster.version().admin_epoch, cluster.version().epoch, 0} <= lineage->saved) {
    return false;
  }
  const std::string digest = content_digest(cluster);
  return digest != content_digest(file) && std::ranges::count(lineage->digests, digest) == 0;
}

}  // namespace mainstay::cib_edit
