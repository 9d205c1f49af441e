// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/secrets.h"

#include <filesystem>

#include <pugixml.hpp>

#include "core/base/read_file.h"
#include "core/cib/digest.h"
#include "core/cib_edit/cib_index.h"
#include "core/client/output.h"
#include "core/executor/scripts.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kMaxSize = 65'536;

std::string without_line_end(std::string text) {
  if (text.ends_with('\n')) {
    text.pop_back();
  }
  return text;
}

}  // namespace

std::string secret_path(const std::string& resource, const std::string& parameter) {
  return executor::ScriptPlaces{}.secrets_directory() + "/" + resource + "/" + parameter;
}

Procedure write_secret(const std::string& resource, const std::string& parameter,
                       const std::string& value) {
  const std::string path = secret_path(resource, parameter);
  const std::string label = "secrets/" + resource + "/" + parameter;
  const Strings hosts = hosts_of_cluster();
  const std::string failure = "unable to write the secret";
  const bool is_wiped = value.empty();
  return {{.announced = {},
           .hosts = hosts,
           .action = HostFile{label, path, 0600, is_wiped ? "" : value + "\n"},
           .failure = failure},
          {.announced = {},
           .hosts = hosts,
           .action = HostFile{label + kSecretDigestEnding, path + kSecretDigestEnding, 0600,
                              is_wiped ? "" : cib::md5_hex(value) + "\n"},
           .failure = failure}};
}

Result<std::string> read_secret(const std::string& resource, const std::string& parameter) {
  const std::string path = secret_path(resource, parameter);
  auto value = read_file(path, kMaxSize);
  if (!value && is_read_error(value.error())) {
    return value;
  }
  if (!value || value->empty()) {
    return fail(Errc::not_found, "no secret is stored on this node for parameter " + parameter +
                                     " of resource " + resource);
  }
  std::string secret = without_line_end(*value);
  const auto digest = read_file(path + kSecretDigestEnding, kMaxSize);
  if (!digest && is_read_error(digest.error())) {
    return digest.error();
  }
  if (!digest || without_line_end(*digest) != cib::md5_hex(secret)) {
    return fail(Errc::corrupt,
                path + " does not match its checksum (.sign file). Set the secret again");
  }
  return secret;
}

Status reveal_secrets(cib::Document& cib) {
  cib::Change edits;
  const std::string query = formatted(".//instance_attributes/nvpair[@value='{}']", kSecretMark);
  for (const pugi::xpath_node& found :
       cib_edit::section(cib, "resources").select_nodes(query.c_str())) {
    const pugi::xml_node pair = found.node();
    const std::string name = pair.attribute("name").value();
    // The name becomes part of a path.
    const auto secret = cib_edit::check_id(name, "")
                            ? read_secret(cib_edit::id_of(pair.parent().parent()), name)
                            : fail(Errc::invalid_input, "'" + name + "' cannot have a secret");
    if (secret) {
      edits.push_back({.kind = cib::Edit::Kind::set_attributes,
                       .path = cib_edit::path_of(pair),
                       .attributes = {{"value", *secret}}});
    } else {
      print_warning(secret.error().context);
    }
  }
  return edits.empty() ? Status(Done{}) : cib.apply(edits, {}, {});
}

std::vector<std::pair<std::string, std::string>> known_secrets() {
  std::vector<std::pair<std::string, std::string>> known;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(
           executor::ScriptPlaces{}.secrets_directory(), ignored)) {
    const std::filesystem::path& path = entry.path();
    if (entry.is_regular_file(ignored) && path.extension() != kSecretDigestEnding &&
        entry.file_size(ignored) > 0) {
      known.emplace_back(path.parent_path().filename(), path.filename());
    }
  }
  return known;
}

}  // namespace mainstay::cli
