// SPDX-License-Identifier: Apache-2.0
#include "netlink/known_lists.h"

#include <iterator>
#include <variant>

namespace mainstay::netlink {
namespace {

std::vector<Address> pick(const std::multimap<IpAddress, Address>& all, const IpAddress& ip) {
  std::vector<Address> found;
  const auto [begin, end] = all.equal_range(ip);
  for (auto one = begin; one != end; ++one) {
    found.push_back(one->second);
  }
  return found;
}

}  // namespace

Result<std::vector<Address>> KnownLists::addresses_of(const IpAddress& ip, int link,
                                                      const ListAddresses& list) {
  const std::pair key(ip.family(), link);
  std::uint64_t since = 0;
  {
    const std::lock_guard lock(mutex_);
    since = settle();
    if (const auto known = addresses_.find(key); known != addresses_.end()) {
      std::vector<Address> found = pick(known->second, ip);
      if (!found.empty() || ip.family() == Family::inet) {
        return found;
      }
    }
  }
  const auto listed = list();
  if (!listed) {
    return listed.error();
  }
  OfLink of_link;
  for (const Address& address : *listed) {
    of_link.emplace(address.ip, address);
  }
  std::vector<Address> found = pick(of_link, ip);
  const std::lock_guard lock(mutex_);
  if (may_keep(since, of_link.size())) {
    OfLink& known = addresses_[key];
    kept_ += of_link.size() - known.size();
    known = std::move(of_link);
  }
  return found;
}

Result<std::vector<Route>> KnownLists::routes(Family family, std::uint32_t table,
                                              const ListRoutes& list) {
  const std::pair key(family, table);
  std::uint64_t since = 0;
  {
    const std::lock_guard lock(mutex_);
    since = settle();
    if (const auto known = routes_.find(key); known != routes_.end()) {
      return known->second;
    }
  }
  auto listed = list();
  if (!listed) {
    return listed;
  }
  const std::lock_guard lock(mutex_);
  if (may_keep(since, listed->size()) && routes_.try_emplace(key, *listed).second) {
    kept_ += listed->size();
  }
  return listed;
}

/// Hears what has changed; gives the name of the state that is known then. A long queue is given up
/// with all that is known: a new one is empty.
std::uint64_t KnownLists::settle() {
  if (changes_) {
    const auto left = changes_->receive([this](const Change& change) { take(change); });
    if (left && *left == Backlog::none) {
      return state_;
    }
  }
  changes_.reset();
  if (auto opened = ChangeSocket::open(Topics::routes_too)) {
    changes_.emplace(std::move(*opened));
  }
  forget();
  return state_;
}

void KnownLists::take(const Change& change) {
  const auto* told = std::get_if<AddressChange>(&change);
  const auto* of_route = std::get_if<RouteChange>(&change);
  if (told == nullptr && of_route == nullptr) {
    forget();
    return;
  }
  ++state_;
  const bool gone = told != nullptr ? told->gone : of_route->gone;
  std::erase_if(routes_, [&](const auto& known) {
    const auto& [table, routes] = known;
    const bool changed = gone || (of_route != nullptr && of_route->route.table == table.second);
    kept_ -= changed ? routes.size() : 0;
    return changed;
  });
  if (told == nullptr) {
    return;
  }
  const Address& address = told->address;
  const auto known = addresses_.find({address.ip.family(), address.link});
  if (known == addresses_.end()) {
    return;
  }
  auto [one, end] = known->second.equal_range(address.ip);
  while (one != end) {
    const bool same = one->second.prefix == address.prefix && one->second.peer == address.peer;
    one = same ? known->second.erase(one) : std::next(one);
    kept_ -= same ? 1 : 0;
  }
  if (!told->gone) {
    known->second.emplace(address.ip, address);
    ++kept_;
  }
}

void KnownLists::forget() {
  addresses_.clear();
  routes_.clear();
  kept_ = 0;
  ++state_;
}

/// Whether what was listed since then is still true, and has room.
bool KnownLists::may_keep(std::uint64_t since, std::size_t more) {
  if (settle() != since || !changes_ || more > kMost) {
    return false;
  }
  if (kept_ + more > kMost) {
    forget();
  }
  return true;
}

}  // namespace mainstay::netlink
