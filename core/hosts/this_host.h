// SPDX-License-Identifier: Apache-2.0
// Whether a node's name or address denotes the machine on which the command runs.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace mainstay::cli {

/// Whether `node` names the machine whose host name is `host`. A name that only adds a domain to
/// `host` may belong to another site, so it counts only if `leads_here` returns true for it.
bool names_host(const std::string& node, const std::string& host,
                const std::function<bool(const std::string&)>& leads_here);

/// The addresses of this machine's interfaces, in their usual numeric form.
std::vector<std::string> own_addresses();

/// Whether an interface of this machine has `address`, given in its usual numeric form.
bool is_own_address(const std::string& address);

/// Whether `name` resolves to an address of this machine. Blocks while the resolver works.
bool resolves_here(const std::string& name);

}  // namespace mainstay::cli
