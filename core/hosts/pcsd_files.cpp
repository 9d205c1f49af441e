// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/pcsd_files.h"

#include <filesystem>

#include "core/base/json.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/write_file.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kMaxPcsdFile = 1UL << 20U;
constexpr const char* kMirrorKey = "mirror_of";

std::string pcsd_known_hosts_text(const api::KnownHosts& hosts) {
  OrderedJson entries = OrderedJson::object();
  for (const api::KnownHost& host : hosts) {
    const api::Endpoint endpoint =
        api::parse_endpoint(host.address).value_or(api::Endpoint{.host = host.name});
    const OrderedJson destination = {{"addr", endpoint.host},
                                     {"port", parse_number<int>(endpoint.port).value_or(0)}};
    entries[host.name] = {{"dest_list", OrderedJson::array({destination})}, {"token", ""}};
  }
  return to_document({{"format_version", 1},
                      {"data_version", 0},
                      {kMirrorKey, RebootState::kKnownHosts},
                      {"known_hosts", entries}});
}

}  // namespace

Status mirror_known_hosts(const api::KnownHosts& hosts, const std::string& path) {
  const std::string text = pcsd_known_hosts_text(hosts);
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored)) {
    const auto old = read_file(path, kMaxPcsdFile);
    if (!old || *old == text || !old->contains('"' + std::string(kMirrorKey) + "\":")) {
      return Done{};
    }
  }
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  return write_file(path, text, 0600);
}

}  // namespace mainstay::cli
