// SPDX-License-Identifier: Apache-2.0
#include "netlink/announce.h"

#include <gtest/gtest.h>

#include "netlink/arp.h"
#include "netlink/solicitation.h"

namespace {

using mainstay::netlink::ArpOperation;
using mainstay::netlink::ArpSender;
using mainstay::netlink::decode_arp_sender;
using mainstay::netlink::encode_arp_probe;
using mainstay::netlink::encode_gratuitous_arp;
using mainstay::netlink::encode_neighbour_advertisement;
using mainstay::netlink::encode_solicitation;
using mainstay::netlink::IpAddress;
using Bytes = std::vector<std::uint8_t>;

const Bytes kMac{2, 0, 0, 0, 0, 9};

TEST(GratuitousArp, NamesTheAddressAsSenderAndTarget) {
  const Bytes expected{0,   1,   8,   0,   6,   4,   0,   1,             // Ethernet, IPv4, request
                       2,   0,   0,   0,   0,   9,   192, 168, 56, 10,   // sender
                       255, 255, 255, 255, 255, 255, 192, 168, 56, 10};  // target
  EXPECT_EQ(encode_gratuitous_arp(ArpOperation::request, *IpAddress::parse("192.168.56.10"), kMac),
            expected);
}

TEST(GratuitousArp, ComesAsAReplyToo) {
  const auto packet =
      encode_gratuitous_arp(ArpOperation::reply, *IpAddress::parse("10.0.0.1"), kMac);
  EXPECT_EQ(packet[7], 2);
}

TEST(ArpProbe, AsksWithoutAnAddressOfItsOwn) {
  const Bytes expected{0, 1, 8, 0, 6, 4, 0,   1,             // Ethernet, IPv4, request
                       2, 0, 0, 0, 0, 9, 0,   0,   0,  0,    // sender
                       0, 0, 0, 0, 0, 0, 192, 168, 56, 10};  // target
  EXPECT_EQ(encode_arp_probe(*IpAddress::parse("192.168.56.10"), kMac), expected);
}

TEST(ArpSender, IsWhoSpeaksNotWhoIsAskedFor) {
  const IpAddress wanted = *IpAddress::parse("192.168.56.10");
  const Bytes other_mac{2, 0, 0, 0, 0, 0xA7};
  Bytes said = encode_gratuitous_arp(ArpOperation::reply, wanted, other_mac);
  EXPECT_EQ(decode_arp_sender(said), (ArpSender{wanted, "02:00:00:00:00:a7"}));
  EXPECT_EQ(decode_arp_sender(encode_arp_probe(wanted, other_mac)),
            (ArpSender{IpAddress(), "02:00:00:00:00:a7"}));
  for (said.resize(17); !said.empty(); said.pop_back()) {
    EXPECT_EQ(decode_arp_sender(said), std::nullopt) << said.size();
  }
}

TEST(NeighbourAdvertisement, OverridesWithTheLinkLayerAddress) {
  const auto packet = encode_neighbour_advertisement({.mac = kMac}, *IpAddress::parse("fd00::10"));
  ASSERT_EQ(packet.size(), 32U);
  EXPECT_EQ(packet[0], 136);
  EXPECT_EQ(packet[4], 0x20);
  EXPECT_EQ(Bytes(packet.begin() + 8, packet.begin() + 10), (Bytes{0xfd, 0}));
  EXPECT_EQ(Bytes(packet.begin() + 24, packet.end()), (Bytes{2, 1, 2, 0, 0, 0, 0, 9}));
}

TEST(NeighbourAdvertisement, CallsAHostThatForwardsARouter) {
  const auto packet = encode_neighbour_advertisement({.mac = kMac, .forwards_ipv6 = true},
                                                     *IpAddress::parse("fd00::10"));
  EXPECT_EQ(packet[4], 0xA0);
}

TEST(NeighbourSolicitation, AsksWhoHasTheAddress) {
  const Bytes expected{135,  0,    0,    0,    0, 0, 0, 0,  // the kernel sums it up
                       0x20, 0x01, 0x0d, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7,  // target
                       1,    1,    2,    0,    0, 0, 0, 9};                         // who asks
  EXPECT_EQ(encode_solicitation(*IpAddress::parse("2001:db8::7"), kMac), expected);
}

}  // namespace
