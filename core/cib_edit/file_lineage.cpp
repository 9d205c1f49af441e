// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/file_lineage.h"

#include <algorithm>
#include <optional>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/words.h"
#include "core/cib/digest.h"
#include "core/cib/node_names.h"
#include "core/cib/print.h"
#include "core/cib/query.h"
#include "core/model/data_standing.h"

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

/// Removes what mainstayd records by itself: watchdogs, data records, and the entry of a node that
/// `file` does not list.
void remove_own_records(pugi::xml_node nodes, const cib::Document& file) {
  for (const pugi::xpath_node& pair : nodes.select_nodes("node/instance_attributes/nvpair")) {
    if (const std::string_view name = pair.node().attribute("name").value();
        name == cib::kRecordedWatchdog || name.starts_with(model::kDataStandingPrefix)) {
      pair.parent().remove_child(pair.node());
    }
  }
  for (const pugi::xpath_node& set : nodes.select_nodes("node/instance_attributes[not(*)]")) {
    set.parent().remove_child(set.node());
  }
  for (const pugi::xpath_node& node : nodes.select_nodes("node[not(*)]")) {
    if (!cib::lists_node(file, node.node().attribute("uname").value())) {
      nodes.remove_child(node.node());
    }
  }
}

/// Document::digest() includes the version and the author, which a push changes.
std::string content_digest(const cib::Document& document, const cib::Document& file) {
  std::string text;
  pugi::xml_document scratch;
  for (pugi::xml_node section : document.root().child("configuration").children()) {
    if (section.name() == std::string_view("nodes")) {
      section = scratch.append_copy(section);
      remove_own_records(section, file);
    }
    cib::print(text, section, 0);
  }
  return cib::md5_hex(text).substr(0, kDigestLength);
}

}  // namespace

std::string lineage_comment(std::string_view old_text, const cib::Document& before,
                            const cib::Document& after) {
  if (!before.root().attribute("cib-last-written")) {
    return "";
  }
  Lineage lineage = lineage_in(old_text).value_or(Lineage{before.version(), {}});
  for (const std::string& digest : {content_digest(before, before), content_digest(after, after)}) {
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
  const std::string digest = content_digest(cluster, file);
  return digest != content_digest(file, file) && std::ranges::count(lineage->digests, digest) == 0;
}

}  // namespace mainstay::cib_edit
