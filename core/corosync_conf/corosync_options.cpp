// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/corosync_options.h"

#include <algorithm>
#include <array>

#include "core/base/format.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/corosync_conf_line.h"
#include "core/corosync_conf/option_values.h"

namespace mainstay::corosync_conf {
namespace {

constexpr std::array<std::string_view, 6> kTransport = {
    "ip_dscp", "ip_version", "knet_mtu", "knet_pmtud_interval", "link_mode", "netmtu"};
constexpr std::array<std::string_view, 3> kCompression = {"level", "model", "threshold"};
constexpr std::array<std::string_view, 3> kCrypto = {"cipher", "hash", "model"};
constexpr std::array<std::string_view, 18> kTotem = {"block_unlisted_ips",
                                                     "consensus",
                                                     "downcheck",
                                                     "fail_recv_const",
                                                     "heartbeat_failures_allowed",
                                                     "hold",
                                                     "join",
                                                     "max_messages",
                                                     "max_network_delay",
                                                     "merge",
                                                     "miss_count_const",
                                                     "send_join",
                                                     "seqno_unchanged_const",
                                                     "token",
                                                     "token_coefficient",
                                                     "token_retransmit",
                                                     "token_retransmits_before_loss_const",
                                                     "window_size"};
constexpr std::array<std::string_view, 4> kQuorum = {"auto_tie_breaker", "last_man_standing",
                                                     "last_man_standing_window", "wait_for_all"};
constexpr auto kGroups =
    std::to_array<OptionGroup>({{"transport", "totem", "", kTransport},
                                {"compression", "totem", "knet_compression_", kCompression},
                                {"crypto", "totem", "crypto_", kCrypto},
                                {"totem", "totem", "", kTotem},
                                {"quorum", "quorum", "", kQuorum}});

/// corosync refuses to start with this combination.
bool encrypts_without_hash(const ConfSection& totem) {
  const std::string cipher = totem.value_of("crypto_cipher");
  return !cipher.empty() && cipher != "none" && totem.value_of("crypto_hash") == "none";
}

}  // namespace

std::string missing_encryption(const ConfSection& conf) {
  const ConfSection& totem = conf.at("totem");
  const std::string transport = totem.value_of("transport");
  const std::string cipher = totem.value_of("crypto_cipher");
  const bool has_cipher = cipher.empty() ? totem.value_of("secauth") == "on" : cipher != "none";
  return has_cipher && (transport.empty() || transport == "knet")
             ? ""
             : "corosync's traffic is not encrypted, so the network shows the passwords in the "
               "configuration. The default build of corosync 3.2 does not start with this setting";
}

Status check_option(const std::string& name, const std::string& value, const std::string& what,
                    std::span<const std::string_view> known) {
  if (!std::ranges::contains(known, name)) {
    return fail(Errc::invalid_input,
                formatted("invalid {} option '{}', allowed options are: {}", what, name,
                          quoted_list({known.begin(), known.end()})));
  }
  const std::string written = name + ": " + value;
  const auto read = read_conf_line(written);
  return read && read->name == name && read->value == value
             ? check_option_value(what, name, value)
             : fail(Errc::invalid_input,
                    formatted("cannot write '{}' to corosync.conf: corosync would not parse it as "
                              "this option and value. Check the value's length, braces and "
                              "surrounding whitespace",
                              written));
}

Result<Options> known_options(const Strings& args, const std::string& what,
                              std::span<const std::string_view> known) {
  auto options = parse_options(args);
  for (const auto& each : options ? *options : Options()) {
    if (const Status fits = check_option(each.first, each.second, what, known); !fits) {
      return fits.error();
    }
  }
  return options;
}

std::vector<KeywordArgs> by_keyword(const Strings& args,
                                    std::initializer_list<std::string_view> keywords) {
  std::vector<KeywordArgs> parts(1);
  for (const std::string& word : args) {
    if (std::ranges::contains(keywords, word)) {
      parts.push_back({word, {}});
    } else {
      parts.back().args.push_back(word);
    }
  }
  return parts;
}

std::span<const OptionGroup> option_groups() {
  return kGroups;
}

Options options_in(const ConfSection& conf, const OptionGroup& group) {
  Options options;
  for (const ConfSection* section : conf.sections(group.section)) {
    for (const std::string_view name : group.names) {
      const std::string value = section->value_of(formatted("{}{}", group.prefix, name));
      if (!value.empty()) {
        options[std::string(name)] = value;
      }
    }
  }
  return options;
}

Status put_options(ConfSection& conf, const std::string& keyword, const Strings& args) {
  const auto* const group =
      std::find_if(kGroups.begin(), kGroups.end(),
                   [&](const OptionGroup& each) { return each.keyword == keyword; });
  if (group == kGroups.end()) {
    return fail(
        Errc::invalid_input,
        "'" + join(args, " ") +
            "' does not follow an option group: transport, compression, crypto, totem or quorum");
  }
  const auto options = known_options(args, keyword, group->names);
  if (!options) {
    return options.error();
  }
  for (const auto& [name, value] : *options) {
    conf.section(group->section).set(formatted("{}{}", group->prefix, name), value);
  }
  if (keyword == "crypto" && encrypts_without_hash(conf.section("totem"))) {
    return fail(Errc::invalid_input,
                "if crypto option 'cipher' is enabled, crypto option 'hash' must be enabled too");
  }
  if (keyword == "quorum") {
    settle_two_node(conf);
  }
  return Done{};
}

bool need_a_start(const std::string& keyword, const Strings& args) {
  return keyword == "quorum" || (keyword == "transport" &&
                                 std::any_of(args.begin(), args.end(), [](const std::string& word) {
                                   return word.starts_with("ip_version=") ||
                                          word.starts_with("ip_dscp=") ||
                                          word.starts_with("netmtu=");
                                 }));
}

}  // namespace mainstay::corosync_conf
