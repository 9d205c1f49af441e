// SPDX-License-Identifier: Apache-2.0
#include "core/base/harmless_values.h"

#include <gtest/gtest.h>

#include <string_view>

namespace mainstay {
namespace {

bool is_shown(std::string_view setting) {
  const std::size_t equals = setting.find('=');
  return is_harmless(setting.substr(0, equals), setting.substr(equals + 1));
}

TEST(HarmlessValues, OrdinaryParametersAreShown) {
  for (const char* setting :
       {"ip=192.0.2.1", "cidr_netmask=24", "nic=eth0", "device=/dev/drbd0", "fstype=ext4",
        "options=rw,noatime,vers=4.1", "username=fencer", "lanplus=1", "pcmk_host_list=node1 node2",
        "pcmk_delay_base=5s", "rep_mode=sync", "configfile=/etc/apache2/apache2.conf",
        "drbd_resource=web", "unheard_of=true", "unheard_of=/srv/data", "maxconn=10000",
        "connections=10000"}) {
    EXPECT_TRUE(is_shown(setting)) << setting;
  }
}

TEST(HarmlessValues, APublicNameDoesNotCoverALoginOrAQuery) {
  EXPECT_FALSE(is_harmless("user", "bob:word"));
  EXPECT_FALSE(is_harmless("config", "/x?a=word"));
}

TEST(HarmlessValues, EverythingElseIsMasked) {
  for (const char* setting :
       {"erlang_cookie=ABCDEF", "hexadecimal_kg=0102", "unheard_of=s3cr3t", "unheard_of=123456",
        "pin=1234", "key=true", "options=-e DB_PASSWORD=x", "options=user=a,pass=b",
        "cmdline_options=-ps3cr3t", "binary=mysql -ps3cr3t", "url=https://user:s3cr3t@host/",
        "url=https://host/?sig=s3cr3t", "access_key_id=AKIA", "cache_pin=123456",
        "cache_cookie=s3cr3t"}) {
    EXPECT_FALSE(is_shown(setting)) << setting;
  }
}

}  // namespace
}  // namespace mainstay
