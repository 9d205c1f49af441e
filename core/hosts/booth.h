// SPDX-License-Identifier: Apache-2.0
// Booth, which gives each ticket to one site: its configuration as text, and the resources by which
// a cluster runs it.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

inline constexpr const char* kBoothDirectory = "/etc/booth/";

/// Errors: Errc::invalid_input, it is no plain name of a file in kBoothDirectory.
Status check_booth_file(const std::string& name);

/// "sites ADDRESS… [arbitrators ADDRESS…]". Errors: they could not vote.
Result<std::string> new_booth_conf(const std::string& key_path, const Strings& args);

/// The file of its key; empty: it has none.
std::string booth_key_path(const std::string& conf);

/// The Booth of Enterprise Linux 8 and 9 ignores the key unless this option is set. All other
/// builds reject the option.
inline constexpr const char* kBoothKeyOption = "enable-authfile";
/// A warning if `conf` does not suit a Booth with or without kBoothKeyOption; otherwise empty.
std::string booth_key_warning(const std::string& conf, bool has_key_option);

/// `conf` with kBoothKeyOption set, or without it. All other lines stay.
std::string with_booth_key_option(const std::string& conf, bool is_enabled);

Strings booth_tickets(const std::string& conf);

/// "TICKET [NAME=VALUE]…"; `force`: with options that are not known here. All other lines stay.
Result<std::string> with_booth_ticket(const std::string& conf, const Strings& args, bool force);
Result<std::string> without_booth_ticket(const std::string& conf, const std::string& ticket);

/// The resources that run Booth with that configuration. Empty if there are none.
struct BoothSite {
  std::string service;
  std::string address_resource;  ///< where the two are alone in their group
  std::string address;
};
BoothSite find_booth_site(const cib::Document& cib, const std::string& conf_path);

/// Files by their names in kBoothDirectory.
Procedure send_booth_files(const Strings& hosts, const Options& files);

}  // namespace mainstay::cli
