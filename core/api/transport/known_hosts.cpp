// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/known_hosts.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/words.h"
#include "core/base/write_file.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kMaxName = 255;
constexpr std::size_t kKeyDigits = 64;
constexpr std::size_t kMaxList = 1UL << 20U;

bool is_name(std::string_view word) {
  return !word.empty() && word.size() <= kMaxName &&
         word.find_first_not_of(
             "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
             "._:-") == std::string_view::npos;
}

bool is_key(std::string_view word) {
  return word.size() == kKeyDigits &&
         word.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

}  // namespace

Result<Endpoint> parse_endpoint(std::string_view address) {
  constexpr unsigned kHighestPort = 65535;
  std::string_view host = address;
  std::optional<std::string_view> port;
  const std::size_t colon = address.rfind(':');
  if (colon != std::string_view::npos &&
      (colon == address.find(':') || address.substr(0, colon).ends_with(']'))) {
    host = address.substr(0, colon);
    port = address.substr(colon + 1);
  }
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  Endpoint endpoint{.host = std::string(host)};
  endpoint.port = port.value_or(endpoint.port);
  const unsigned number = parse_number<unsigned>(endpoint.port).value_or(0);
  if (!is_name(host) || number == 0 || number > kHighestPort) {
    return fail(Errc::invalid_input,
                formatted("'{}' is not a valid ADDRESS or ADDRESS:PORT", std::string(address)));
  }
  return endpoint;
}

Result<KnownHosts> parse_known_hosts(std::string_view text) {
  KnownHosts hosts;
  for (int line = 1; !text.empty(); ++line) {
    std::string_view address = take_until(text, '\n');
    if (address.empty() || address.front() == '#') {
      continue;
    }
    const std::string_view name = take_until(address, ' ');
    const std::string_view key = take_until(address, ' ');
    if (!is_name(name) || !is_key(key) || (!address.empty() && !parse_endpoint(address))) {
      return fail(Errc::invalid_input,
                  formatted("line {} is invalid: expected a host name and a key of {} digits", line,
                            kKeyDigits));
    }
    if (hosts.size() == kMaxKnownHosts) {
      return fail(Errc::limit_exceeded,
                  formatted("too many known hosts: the limit is {}", kMaxKnownHosts));
    }
    KnownHost host{std::string(name), std::string(key), std::string(address)};
    if (!std::ranges::contains(hosts, host)) {
      hosts.push_back(std::move(host));
    }
  }
  return hosts;
}

std::string known_hosts_text(const KnownHosts& hosts) {
  std::string text = "# Hosts that are authorized to manage this host (mainstay host auth).\n";
  for (const KnownHost& host : hosts) {
    text += host.name + " " + host.key + (host.address.empty() ? "" : " ") + host.address + "\n";
  }
  return text;
}

Result<KnownHosts> read_known_hosts(const std::string& path) {
  const auto text = read_file(path, kMaxList);
  if (!text) {
    return text.error().code == std::errc::no_such_file_or_directory
               ? Result<KnownHosts>(KnownHosts{})
               : text.error();
  }
  auto hosts = parse_known_hosts(*text);
  return hosts ? hosts : within(path, hosts.error());
}

Status write_known_hosts(const std::string& path, const KnownHosts& hosts) {
  return write_file(path, known_hosts_text(hosts), 0600);
}

std::vector<std::string> keys_of(const KnownHosts& hosts, std::string_view name) {
  std::vector<std::string> keys;
  for (const KnownHost& host : hosts) {
    if (host.name == name) {
      keys.push_back(host.key);
    }
  }
  return keys;
}

std::string name_of(const KnownHosts& hosts, std::string_view key) {
  const auto found = std::find_if(hosts.begin(), hosts.end(),
                                  [&](const KnownHost& host) { return host.key == key; });
  return found == hosts.end() ? "" : found->name;
}

std::string address_of(const KnownHosts& hosts, std::string_view name) {
  const auto found = std::find_if(hosts.begin(), hosts.end(),
                                  [&](const KnownHost& host) { return host.name == name; });
  return found == hosts.end() ? "" : found->address;
}

void remember(KnownHosts& hosts, const KnownHost& host) {
  std::string address = host.address.empty() ? address_of(hosts, host.name) : host.address;
  std::erase_if(hosts, [&](const KnownHost& each) { return each.name == host.name; });
  hosts.push_back({host.name, host.key, std::move(address)});
}

}  // namespace mainstay::api
