// SPDX-License-Identifier: Apache-2.0
// Netlink against the real kernel, in a network namespace of its own. Skips aloud without root.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <linux/if.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "netlink/announce.h"
#include "netlink/holder_query.h"
#include "netlink/kernel_netlink.h"

namespace {

using namespace mainstay::netlink;  // NOLINT(google-build-using-namespace): the folder under test

constexpr int kSkipped = 77;

IpAddress ip(const char* text) {
  return *IpAddress::parse(text);
}

void shell(const std::string& command) {
  ASSERT_EQ(std::system(command.c_str()), 0)  // NOLINT(cert-env33-c,concurrency-mt-unsafe)
      << command;
}

class KernelNetlinkTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(::unshare(CLONE_NEWNET), 0);
    shell(
        "ip link add eth0 type veth peer name eth1 && ip link set eth0 up && ip link set eth1 up");
    shell("ip addr add 192.168.56.11/24 brd + dev eth0 && ip addr add 10.1.0.1/16 dev eth1");
    auto netlink = pool_.borrow();
    ASSERT_TRUE(netlink) << netlink.error().context;
    netlink_ = *netlink;
  }

  KernelNetlinkPool pool_;
  std::shared_ptr<Netlink> netlink_;
  std::shared_ptr<ArpSocket> arp_ = std::make_shared<ArpSocket>();
};

TEST_F(KernelNetlinkTest, ListsTheAddressesOfOneLinkOrOfAll) {
  const int eth0 = *netlink_->link_index("eth0");
  const auto of_one = netlink_->addresses(Family::inet, eth0);
  ASSERT_TRUE(of_one) << of_one.error().context;
  ASSERT_EQ(of_one->size(), 1U);
  EXPECT_EQ(of_one->front().ip, ip("192.168.56.11"));
  EXPECT_EQ(of_one->front().broadcast, ip("192.168.56.255"));
  EXPECT_EQ(netlink_->addresses(Family::inet, std::nullopt)->size(), 2U);
}

TEST_F(KernelNetlinkTest, ListsMoreAddressesThanFitIntoOnePiece) {
  shell("for i in $(seq 0 199); do echo addr add 10.2.$i.1/32 dev eth0; done | ip -batch -");
  const auto all = netlink_->addresses(Family::inet, netlink_->link_index("eth0").value_or(0));
  ASSERT_TRUE(all) << all.error().context;
  std::set<IpAddress> different;
  for (const Address& address : *all) {
    different.insert(address.ip);
  }
  EXPECT_EQ(all->size(), 201U);
  EXPECT_EQ(different.size(), 201U);
}

TEST_F(KernelNetlinkTest, ListsTheRoutesOfOneTable) {
  const auto routes = netlink_->routes(Family::inet, RT_TABLE_MAIN);
  ASSERT_TRUE(routes) << routes.error().context;
  EXPECT_EQ(routes->size(), 2U);
  const auto unused = netlink_->routes(Family::inet, 77);
  ASSERT_TRUE(unused) << unused.error().context;
  EXPECT_TRUE(unused->empty());
}

TEST_F(KernelNetlinkTest, WhatIsKnownNeverOutlivesAChange) {
  const int eth0 = *netlink_->link_index("eth0");
  const auto count = [&](const char* address) {
    const auto found = netlink_->addresses_of(ip(address), eth0);
    return found ? static_cast<int>(found->size()) : -1;
  };
  for (int round = 0; round < 50; ++round) {
    ASSERT_EQ(count("192.168.56.10"), 0);
    ASSERT_EQ(count("192.168.56.11"), 1);
    shell("ip addr add 192.168.56.10/24 dev eth0");
    ASSERT_EQ(count("192.168.56.10"), 1);
    ASSERT_EQ(count("192.168.56.10"), 1);
    shell("ip addr add 192.168.56.10/32 dev eth0");
    ASSERT_EQ(count("192.168.56.10"), 2);
    shell("ip addr del 192.168.56.10/24 dev eth0; ip addr del 192.168.56.10/32 dev eth0");
  }
  EXPECT_EQ(netlink_->addresses_of(ip("192.168.56.11"), *netlink_->link_index("eth1"))->size(), 0U);
}

TEST_F(KernelNetlinkTest, ANewIpv6AddressIsFoundBeforeTheKernelTellsOfIt) {
  const int eth0 = *netlink_->link_index("eth0");
  for (int round = 0; round < 50; ++round) {
    ASSERT_TRUE(netlink_->addresses_of(ip("fd00::10"), eth0)->empty());
    Address address{.link = eth0, .ip = ip("fd00::10"), .prefix = 64, .flags = IFA_F_NODAD};
    ASSERT_TRUE(netlink_->add_address(address));
    ASSERT_EQ(netlink_->addresses_of(ip("fd00::10"), eth0)->size(), 1U) << round;
    ASSERT_TRUE(netlink_->remove_address(address));
  }
}

TEST_F(KernelNetlinkTest, RoutesThatVanishWithoutAWordAreNotKnownAnyMore) {
  shell("ip route add 10.9.0.0/16 via 192.168.56.1");
  EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(), 3U);
  EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(), 3U);
  shell("ip link set eth0 down");
  EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(), 1U);
  shell("ip addr flush dev eth1");
  EXPECT_TRUE(netlink_->routes(Family::inet, RT_TABLE_MAIN)->empty());
}

TEST(KernelChanges, HaveATableListedAgainOnlyWhenItMayHaveChanged) {
  ASSERT_EQ(::unshare(CLONE_NEWNET), 0);
  KnownLists known;
  int listed = 0;
  const auto listed_after = [&](const std::string& command) {
    shell(command);
    EXPECT_TRUE(known.routes(Family::inet, RT_TABLE_MAIN, [&] {
      ++listed;
      return std::vector<Route>();
    }));
    return std::exchange(listed, 0) > 0;
  };
  EXPECT_TRUE(listed_after("ip link set lo up"));
  EXPECT_FALSE(listed_after("ip addr add 10.2.0.1/32 dev lo"));
  EXPECT_FALSE(listed_after("ip route add 10.3.0.0/16 dev lo table 7"));
  EXPECT_TRUE(listed_after("ip route add 10.3.0.0/16 dev lo src 10.2.0.1"));
  EXPECT_TRUE(listed_after("ip addr del 10.2.0.1/32 dev lo"));
}

TEST_F(KernelNetlinkTest, MoreChangesThanTheKernelKeepsAreNoneMissed) {
  const int eth0 = *netlink_->link_index("eth0");
  EXPECT_EQ(netlink_->addresses_of(ip("192.168.56.11"), eth0)->size(), 1U);
  shell(
      "for i in $(seq 0 6000); do echo addr add 10.$((i/250+3)).$((i%250)).1/32 dev eth0; done | "
      "ip -batch -");
  EXPECT_EQ(netlink_->addresses_of(ip("10.26.250.1"), eth0)->size(), 0U);
  EXPECT_EQ(netlink_->addresses_of(ip("10.27.0.1"), eth0)->size(), 1U);
  shell("ip addr del 10.27.0.1/32 dev eth0");
  EXPECT_EQ(netlink_->addresses_of(ip("10.27.0.1"), eth0)->size(), 0U);
}

TEST_F(KernelNetlinkTest, ThousandsOfNewRoutesHideNoOtherChange) {
  const int eth0 = *netlink_->link_index("eth0");
  const auto count = [&] { return netlink_->addresses_of(ip("192.168.56.10"), eth0)->size(); };
  // One by one both times: `ip route flush` gives up after 30 s, which a busy machine needs.
  const auto change = [](const std::string& verb, int routes) {
    shell("for i in $(seq " + std::to_string(routes) + "); do echo route " + verb +
          " 10.$((i/250+3)).$((i%250)).0/24 dev eth0; done | ip -batch -");
  };
  for (const int routes : {300, 1'500, 10'000}) {
    ASSERT_EQ(count(), 0U);
    change("add", routes);
    shell("ip addr add 192.168.56.10/24 dev eth0");
    EXPECT_EQ(count(), 1U) << routes;
    EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(),
              2U + static_cast<unsigned>(routes));
    change("del", routes);
    shell("ip addr del 192.168.56.10/24 dev eth0");
    EXPECT_EQ(count(), 0U) << routes;
    EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(), 2U);
  }
}

/// Another machine at the other end of eth0's cable, as long as it lives.
class Neighbour {
 public:
  explicit Neighbour(const std::string& setup) : machine_(::fork()) {
    if (machine_ == 0) {
      ::raise(::unshare(CLONE_NEWNET) == 0 ? SIGSTOP : SIGKILL);
      ::_exit(0);
    }
    int status = 0;
    ::waitpid(machine_, &status, WUNTRACED);
    const std::string pid = std::to_string(machine_);
    shell("ip link set eth1 netns " + pid + " && nsenter -t " + pid + " -n sh -ec '" + setup + "'");
  }
  Neighbour(const Neighbour&) = delete;
  Neighbour& operator=(const Neighbour&) = delete;
  ~Neighbour() {
    ::kill(machine_, SIGKILL);
    ::waitpid(machine_, nullptr, 0);
  }

 private:
  pid_t machine_;
};

TEST_F(KernelNetlinkTest, ANeighbourSaysThatItHasAnAddress) {
  shell("ip addr add fe80::11/64 dev eth0 nodad");
  const Neighbour neighbour(
      "ip link set eth1 address 02:00:00:00:00:07 up; ip addr add 192.168.56.10/24 dev eth1; "
      "ip addr add fe80::7/64 dev eth1 nodad; ip addr add fd00::10/64 dev eth1 nodad");
  const auto link = netlink_->find_link(*netlink_->link_index("eth0"));
  ASSERT_TRUE(link) << link.error().context;
  const auto who_has = [&](const char* address, std::chrono::milliseconds patience) {
    auto query = HolderQuery::begin(*arp_, *link, ip(address));
    EXPECT_TRUE(query) << query.error().context;
    return query ? query->answer(HolderQuery::Clock::now() + patience) : std::nullopt;
  };
  using std::chrono::milliseconds;
  EXPECT_EQ(who_has("192.168.56.10", milliseconds(10'000)), "02:00:00:00:00:07");
  EXPECT_EQ(who_has("fd00::10", milliseconds(10'000)), "02:00:00:00:00:07");
  EXPECT_EQ(who_has("192.168.56.12", milliseconds(50)), std::nullopt);
  EXPECT_EQ(who_has("fd00::12", milliseconds(50)), std::nullopt);
}

TEST_F(KernelNetlinkTest, AnotherInterfaceOfThisHostIsNoNeighbour) {
  shell("ip addr add 192.168.56.10/24 dev eth1");
  const auto link = netlink_->find_link(*netlink_->link_index("eth0"));
  ASSERT_TRUE(link) << link.error().context;
  auto query = HolderQuery::begin(*arp_, *link, ip("192.168.56.10"));
  ASSERT_TRUE(query) << query.error().context;
  EXPECT_EQ(query->answer(HolderQuery::Clock::now() + std::chrono::milliseconds(50)), std::nullopt);
}

bool is_readable(int descriptor, int within_ms) {
  pollfd waiting{descriptor, POLLIN, 0};
  return ::poll(&waiting, 1, within_ms) > 0;
}

std::ptrdiff_t open_descriptors() {
  return std::distance(std::filesystem::directory_iterator("/proc/self/fd"), {});
}

TEST_F(KernelNetlinkTest, ThousandsAskThroughOneSocketAndEachGetsItsAnswer) {
  const Neighbour neighbour(
      "ip link set eth1 address 02:00:00:00:00:07 up; ip link set lo up; "
      "ip route add local 10.7.0.0/22 dev lo");
  const auto link = netlink_->find_link(*netlink_->link_index("eth0"));
  ASSERT_TRUE(link) << link.error().context;
  const auto before = open_descriptors();
  constexpr std::size_t kTaken = 1024;
  std::vector<HolderQuery> queries;
  for (std::size_t i = 0; i < 2 * kTaken; ++i) {
    const std::string address = "10.7." + std::to_string(i / 256) + "." + std::to_string(i % 256);
    auto query = HolderQuery::begin(*arp_, *link, ip(address.c_str()));
    ASSERT_TRUE(query) << query.error().context;
    queries.push_back(std::move(*query));
  }
  EXPECT_EQ(open_descriptors(), before + 1);
  const auto until = HolderQuery::Clock::now() + std::chrono::seconds(10);
  for (std::size_t i = 0; i < kTaken; ++i) {
    ASSERT_EQ(queries[i].answer(until), "02:00:00:00:00:07") << i;
    ASSERT_EQ(queries[kTaken + i].answer({}), std::nullopt) << i;
  }
}

TEST_F(KernelNetlinkTest, WhoSpeaksIsHeardOnItsLinkAndOnlyWhileSomebodyListens) {
  const auto eth0 = netlink_->find_link(*netlink_->link_index("eth0"));
  const auto eth1 = netlink_->find_link(*netlink_->link_index("eth1"));
  ASSERT_TRUE(eth0 && eth1);
  const IpAddress vip = ip("192.168.56.10");
  const auto witness = std::make_shared<ArpSocket>();
  const auto say = [&] {
    const auto arrival = witness->listen(*eth0, vip);
    ASSERT_TRUE(arrival && announce_once(*arp_, *eth1, vip));
    ASSERT_TRUE(is_readable((*arrival)->descriptor(), 10'000));
  };
  for (int round = 0; round < 2; ++round) {
    auto here = arp_->listen(*eth0, vip);
    auto elsewhere = arp_->listen(*eth1, vip);
    ASSERT_TRUE(here && elsewhere);
    const int socket = (*here)->descriptor();
    say();
    ASSERT_TRUE(is_readable(socket, 10'000));
    EXPECT_TRUE((*elsewhere)->take().empty());
    EXPECT_EQ((*here)->take(), ArpSocket::Senders{hardware_address_text(eth1->mac)});
    here->reset();
    elsewhere->reset();
    say();
    EXPECT_FALSE(is_readable(socket, 0));
  }
}

TEST_F(KernelNetlinkTest, AStalledLinkKeepsNoOtherFromAnnouncing) {
  shell("ip link add slow0 type veth peer name slow1; ip link set slow0 up; ip link set slow1 up");
  // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe)
  if (std::system("tc qdisc add dev slow0 root tbf rate 8bit burst 100 limit 10000000") != 0) {
    GTEST_SKIP() << "this kernel cannot hold packets back (sch_tbf)";
  }
  const auto slow = netlink_->find_link(*netlink_->link_index("slow0"));
  const auto eth0 = netlink_->find_link(*netlink_->link_index("eth0"));
  ASSERT_TRUE(slow && eth0);
  const IpAddress vip = ip("192.168.56.10");
  const auto listener = arp_->listen(*slow, vip);
  ASSERT_TRUE(listener) << listener.error().context;
  int room = 0;
  int used = 0;
  socklen_t size = sizeof room;
  ASSERT_EQ(::getsockopt((*listener)->descriptor(), SOL_SOCKET, SO_SNDBUF, &room, &size), 0);
  for (int round = 0; used < room; ++round) {
    ASSERT_LT(round, 100'000);
    ASSERT_TRUE(announce_once(*arp_, *slow, vip));
    ASSERT_EQ(::ioctl((*listener)->descriptor(), SIOCOUTQ, &used), 0);
  }
  const auto sent = announce_once(*arp_, *eth0, vip);
  EXPECT_TRUE(sent) << sent.error().context;
}

TEST(KernelChanges, AreToldAsMissedOnceTheQueueHasRoomAgain) {
  ASSERT_EQ(::unshare(CLONE_NEWNET), 0);
  auto socket = ChangeSocket::open(Topics::routes_too);
  ASSERT_TRUE(socket) << socket.error().context;
  shell("ip link set lo up");
  shell(
      "for i in $(seq 9000); do echo route add 10.1.$((i/250)).$((i%250)) dev lo; done | "
      "ip -batch -");
  std::vector<Change> heard;
  const auto hear = [&](const Change& change) { heard.push_back(change); };
  for (auto left = Backlog::more; left == Backlog::more;) {
    heard.clear();
    const auto received = socket->receive(hear);
    ASSERT_TRUE(received) << received.error().context;
    left = *received;
  }
  ASSERT_FALSE(heard.empty());
  EXPECT_EQ(heard.back(), Change(Missed{}));
  heard.clear();
  shell("ip route del 10.1.0.1 dev lo");
  ASSERT_TRUE(socket->receive(hear));
  ASSERT_EQ(heard.size(), 1U);
  EXPECT_TRUE(std::get<RouteChange>(heard.front()).gone);
}

TEST(KernelChanges, EndWithTheErrorOfTheirSocket) {
  auto socket = ChangeSocket::open();
  ASSERT_TRUE(socket) << socket.error().context;
  const mainstay::UniqueFd no_socket(::open("/dev/null", O_RDWR | O_CLOEXEC));
  ASSERT_EQ(::dup3(no_socket.get(), socket->descriptor(), O_CLOEXEC), socket->descriptor());
  int heard = 0;
  const auto received = socket->receive([&](const Change&) { ++heard; });
  ASSERT_FALSE(received);
  EXPECT_EQ(received.error().code, std::errc::not_a_socket);
  EXPECT_EQ(heard, 0);
}

TEST_F(KernelNetlinkTest, FindsALinkByEveryNameThatItHas) {
  shell("ip link property add dev eth0 altname a-name-that-is-longer-than-fifteen");
  shell("ip link property add dev eth0 altname short");
  const int eth0 = *netlink_->link_index("eth0");
  for (const char* name : {"short", "a-name-that-is-longer-than-fifteen"}) {
    const auto index = netlink_->link_index(name);
    ASSERT_TRUE(index) << name << ": " << index.error().context;
    EXPECT_EQ(*index, eth0);
  }
  for (const std::string& name : {std::string("eth9"), std::string(), std::string(200, 'x')}) {
    const auto index = netlink_->link_index(name);
    ASSERT_FALSE(index) << name;
    EXPECT_EQ(index.error().code, std::errc::no_such_device);
  }
}

TEST_F(KernelNetlinkTest, SeesAtAGlanceWhatALookWouldShow) {
  const int eth0 = *netlink_->link_index("eth0");
  for (const char* change :
       {"ip link set eth1 down", "ip link set eth0 down", "ip link set lo up"}) {
    const auto look = netlink_->find_link(eth0);
    const auto glance = netlink_->glance_at_link(eth0);
    ASSERT_TRUE(look && glance);
    EXPECT_EQ(glance->name, "eth0");
    EXPECT_EQ(glance->operstate, look->operstate);
    EXPECT_EQ(glance->hardware, look->hardware);
    EXPECT_EQ(glance->flags & IFF_UP, look->flags & IFF_UP);
    shell(change);
  }
  EXPECT_EQ(netlink_->glance_at_link(4711).error().code, std::errc::no_such_device);
}

TEST_F(KernelNetlinkTest, TellsWhyAChangeWasRefused) {
  Address address;
  address.link = *netlink_->link_index("eth0");
  address.ip = ip("192.168.56.11");
  address.prefix = 24;
  EXPECT_EQ(netlink_->add_address(address).error().code, std::errc::file_exists);
  EXPECT_TRUE(netlink_->remove_address(address));
  EXPECT_EQ(netlink_->remove_address(address).error().code, std::errc::address_not_available);
  EXPECT_TRUE(netlink_->add_address(address));
}

TEST_F(KernelNetlinkTest, AnAddressThatGoesLeavesTheOthersOfItsSubnetAsTheyAre) {
  shell("echo 0 > /proc/sys/net/ipv4/conf/all/promote_secondaries");
  shell("echo 0 > /proc/sys/net/ipv4/conf/eth0/promote_secondaries");
  const int eth0 = *netlink_->link_index("eth0");
  shell("ip addr add 10.5.0.1/24 dev eth0 scope link");
  shell("ip addr add 10.5.0.2/24 brd 10.5.0.77 dev eth0 label eth0:web scope link");
  shell(
      "ip addr add 10.5.0.3/24 dev eth0 scope link noprefixroute valid_lft 2000 "
      "preferred_lft 1000");
  shell("ip route add 10.9.0.0/16 via 10.5.0.254");
  const auto known = [&](const char* address) {
    Address found = netlink_->addresses_of(ip(address), eth0)->at(0);
    found.flags &= ~static_cast<std::uint32_t>(IFA_F_SECONDARY);
    found.valid_lft += 5;  // a moment later it is a second less
    found.valid_lft -= found.valid_lft % 10;
    found.preferred_lft += 5;
    found.preferred_lft -= found.preferred_lft % 10;
    return found;
  };
  const Address second = known("10.5.0.2");
  const Address third = known("10.5.0.3");
  const Address first = netlink_->addresses_of(ip("10.5.0.1"), eth0)->at(0);
  ASSERT_TRUE(netlink_->remove_address(first));
  EXPECT_TRUE(netlink_->addresses_of(ip("10.5.0.1"), eth0)->empty());
  EXPECT_EQ(known("10.5.0.2"), second);
  EXPECT_EQ(known("10.5.0.3"), third);
  EXPECT_EQ(netlink_->routes(Family::inet, RT_TABLE_MAIN)->size(), 4U);
}

TEST_F(KernelNetlinkTest, KnowsWhetherTheHostForwards) {
  const int eth0 = *netlink_->link_index("eth0");
  shell("echo 0 > /proc/sys/net/ipv6/conf/eth0/forwarding");
  EXPECT_FALSE(netlink_->find_link(eth0)->forwards_ipv6);
  shell("echo 1 > /proc/sys/net/ipv6/conf/eth0/forwarding");
  EXPECT_TRUE(netlink_->find_link(eth0)->forwards_ipv6);
}

TEST_F(KernelNetlinkTest, LendsAgainWhatWasGivenBack) {
  const Netlink* first = netlink_.get();
  EXPECT_NE(pool_.borrow()->get(), first);
  netlink_.reset();
  EXPECT_EQ(pool_.borrow()->get(), first);
}

}  // namespace

int main(int argc, char** argv) {
  if (::geteuid() != 0) {
    std::puts("skipped: network namespaces need root");
    return kSkipped;
  }
  ::testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}
