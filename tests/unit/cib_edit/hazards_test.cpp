// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/hazards.h"

#include <gmock/gmock.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib_edit {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Strings hazards_of(const test::Elements& resources) {
  return hazards(test::Cib{.resources = resources}.document());
}

test::Element address_resource(const std::string& id, const std::string& ip) {
  return test::primitive(id, "ocf:heartbeat:IPaddr2").params({{"ip", ip}});
}

test::Element mount_resource(const std::string& id, const std::string& directory) {
  return test::primitive(id, "ocf:heartbeat:Filesystem").params({{"directory", directory}});
}

TEST(Hazards, OnlyAnotherManagerOfAnAddressIsANewDanger) {
  const auto with = [](int count) {
    test::Elements resources;
    for (int number = 0; number < count; ++number) {
      resources.push_back(address_resource("R" + std::to_string(number), "192.0.2.1"));
    }
    return test::Cib{.resources = resources}.document();
  };
  EXPECT_THAT(new_hazards(with(1), with(2)).dangers, ElementsAre(HasSubstr("the same address")));
  EXPECT_THAT(new_hazards(with(2), with(3)).dangers, ElementsAre(HasSubstr("the same address")));
  EXPECT_THAT(new_hazards(with(3), with(2)).dangers, IsEmpty());
}

TEST(Hazards, TwoResourcesManageOneObject) {
  const test::NvPairs disabled = {{"target-role", "Stopped"}};
  const test::Element web = test::primitive("A", "systemd:apache2");
  for (const test::Elements& pair : std::vector<test::Elements>{
           {web, test::primitive("B", "service:apache2.service").meta(disabled)},
           {web,
            test::Element("template", {{"id", "T"}, {"class", "systemd"}, {"type", "apache2"}}),
            test::Element("primitive", {{"id", "B"}, {"template", "T"}})},
           {web, test::primitive("B", "ocf:heartbeat:apache")},
           {test::primitive("A", "ocf:heartbeat:redis"),
            test::primitive("B", "ocf:heartbeat:redis").params({{"config", "/etc/redis.conf"}})},
           {test::primitive("A", "systemd:postgresql@15-main"),
            test::primitive("B", "ocf:heartbeat:pgsql")
                .params({{"pgdata", "/var/lib/postgresql/15/main/"}})},
           {address_resource("A", "fd00::1"), address_resource("B", "FD00:0::1").meta(disabled)},
           {mount_resource("A", "/srv"), test::group("G", {mount_resource("B", "/srv/")})},
           {test::primitive("A", "ocf:mainstay:postgresql"),
            test::primitive("B", "ocf:mainstay:postgresql")},
           {test::primitive("A", "ocf:heartbeat:pgsql"),
            test::primitive("B", "ocf:heartbeat:pgsql")}}) {
    EXPECT_THAT(hazards_of(pair), ElementsAre(HasSubstr("'A', 'B' manage the same")));
  }
  EXPECT_THAT(hazards_of({web, test::primitive("B", "systemd:apache2.socket"), test::primitive("C"),
                          test::primitive("D"), mount_resource("E", "/srv"),
                          mount_resource("F", "/srv/data")}),
              IsEmpty());
}

TEST(Hazards, TwoMountsOfOneDevice) {
  const auto mount = [](const std::string& id, const std::string& device, const char* type) {
    return test::primitive(id, "ocf:heartbeat:Filesystem")
        .params({{"directory", "/" + id}, {"device", device}, {"fstype", type}});
  };
  for (const auto& [one, other] :
       std::map<std::string, std::string>{{"/dev/sdb", "/dev//sdb"},
                                          {"/dev/my-vg/lv", "/dev/mapper/my--vg-lv"},
                                          {"UUID=1", "-U 1"},
                                          {"LABEL=data", "/dev/disk/by-label/data"}}) {
    EXPECT_THAT(hazards_of({mount("A", one, "xfs"), mount("B", other, "auto")}),
                ElementsAre(HasSubstr("'A' and 'B' mount the same device")));
  }
  EXPECT_THAT(hazards_of({mount("A", "/dev/sdb", "gfs2"), mount("B", "/dev/sdb", "gfs2"),
                          mount("C", "nas:/a", "nfs"), mount("D", "nas:/a", "nfs")}),
              IsEmpty());
}

TEST(Hazards, AnExclusiveVolumeGroupOnTwoNodes) {
  const auto volumes = [](const std::string& id, const char* mode) {
    return test::primitive(id, "ocf:heartbeat:LVM-activate")
        .params({{"vgname", "vg"}, {"vg_access_mode", mode}});
  };
  EXPECT_THAT(hazards_of({volumes("A", "system_id"), volumes("B", "system_id")}),
              ElementsAre(HasSubstr("the same volume group vg")));
  EXPECT_THAT(hazards_of({test::clone("C", volumes("A", "system_id"))}),
              ElementsAre(HasSubstr("'A' is cloned")));
  EXPECT_THAT(hazards_of({test::clone("C", volumes("A", "lvmlockd"))}), IsEmpty());
}

TEST(Hazards, OneBmcForSeveralNodes) {
  const auto among = [](const Strings& names) {
    test::Cib cib{.resources = {test::primitive("F", "stonith:fence_ipmilan")
                                    .params({{"ip", "192.0.2.1"}, {"pcmk_host_list", "a, b"}})}};
    for (const std::string& name : names) {
      cib.nodes.push_back(test::Element("node", {{"id", name}, {"uname", name}}));
    }
    return hazards(cib.document());
  };
  EXPECT_THAT(among({"a", "b", "c"}), ElementsAre(HasSubstr("lists several nodes")));
  EXPECT_THAT(among({"a", "b"}), IsEmpty());
}

TEST(Hazards, AResourceThatTheClusterRequires) {
  EXPECT_THAT(hazards_of({test::primitive("A", "systemd:corosync"), mount_resource("B", "/var/")}),
              ElementsAre(HasSubstr("unit corosync"), HasSubstr("/var")));
  EXPECT_THAT(
      hazards_of({address_resource("A", "10.0.0.1"),
                  test::primitive("F", "stonith:fence_ipmilan").params({{"ip", "10.0.0.1"}})}),
      ElementsAre(HasSubstr("the address of fence device 'F'")));
}

TEST(Hazards, AFencingThatHitsNoNodeOrTheWrongOne) {
  const auto device = [](const std::string& id, const std::string& type, const std::string& target,
                         const test::NvPair& more) {
    return test::primitive(id, "stonith:" + type)
        .params({{"ip", "10.0.0.1"}, {"pcmk_host_list", target}, more});
  };
  const test::Element first = device("A", "fence_ipmilan", "node1", {"pcmk_reboot_action", "off"});
  EXPECT_THAT(hazards_of({first, device("B", "fence_ipmilan", "node2", {"lanplus", "1"})}),
              ElementsAre(HasSubstr("'A' and 'B' control the same machine")));
  EXPECT_THAT(hazards_of({first, device("B", "fence_ipmilan", "node2", {"ipport", "6230"}),
                          device("C", "fence_virsh", "node2", {"plug", "vm"}),
                          device("D", "fence_redfish", "node1", {"ssl", "1"})}),
              IsEmpty());
  EXPECT_THAT(hazards_of({device("A", "fence_virsh", "node1", {"pcmk_off_action", "status"})}),
              ElementsAre(HasSubstr("pcmk_off_action=status, so it reports a fencing")));
  EXPECT_THAT(hazards_of({device("A", "fence_ipmilan", "node1", {"method", "Cycle"}),
                          device("B", "fence_sbd", "node2", {"method", "cycle"})}),
              ElementsAre(HasSubstr("'A' has method=cycle")));
}

TEST(Hazards, AReplicatedDatabaseBelowItsSupervisor) {
  const auto promotable = [](const test::Element& primitive) {
    return test::clone("C", primitive).meta({{"promotable", "true"}});
  };
  const test::Element mariadb = test::primitive("db", "ocf:heartbeat:mariadb");
  for (const test::Element& database :
       {mariadb, mariadb.params({{"binary", "/usr/bin/mariadbd-safe"}}),
        test::primitive("db", "ocf:heartbeat:mysql")}) {
    EXPECT_THAT(hazards_of({promotable(database)}), ElementsAre(HasSubstr("mysqld_safe")));
  }
  EXPECT_THAT(hazards_of({promotable(mariadb.params({{"binary", "/usr/sbin/mariadbd"}}))}),
              IsEmpty());
  EXPECT_THAT(hazards_of({test::primitive("db", "ocf:heartbeat:mysql")}), IsEmpty());
}

TEST(Hazards, ATimeoutBelowASecond) {
  EXPECT_THAT(hazards_of({test::primitive("A").op("stop", "0s", {{"timeout", "30ms"}})}),
              ElementsAre(HasSubstr("timeout=30ms")));
  EXPECT_THAT(hazards_of({test::primitive("A").op("monitor", "500ms", {{"timeout", "1"}})}),
              IsEmpty());
  const test::Element defaults("op_defaults", {},
                               {test::nvset("meta_attributes", "o", {{"timeout", "60ms"}})});
  EXPECT_THAT(hazards(test::Cib{.properties = {{"stonith-timeout", "90ms"}}, .sections = {defaults}}
                          .document()),
              ElementsAre(HasSubstr("timeout=60ms"), HasSubstr("stonith-timeout=90ms")));
}

TEST(Hazards, ACountOverTheLimit) {
  EXPECT_THAT(hazards_of({test::clone("C", test::primitive("A")).meta({{"clone-max", "10001"}})}),
              ElementsAre(HasSubstr("clone-max=10001 of 'C'")));
}

test::Element promotable(const test::NvPairs& meta = {}) {
  return test::clone("DB-clone", test::primitive("DB").meta(meta)).meta({{"promotable", "true"}});
}

TEST(Hazards, LiveMigrationOfAPromotableClone) {
  EXPECT_THAT(hazards_of({promotable({{"allow-migrate", "yes"}})}),
              ElementsAre(HasSubstr("'DB-clone' allows live migration")));
  test::Cib cib{.resources = {promotable()},
                .sections = {test::rsc_defaults({{"allow-migrate", "true"}})}};
  EXPECT_THAT(hazards(cib.document()), ElementsAre(HasSubstr("live migration")));
  cib.resources = {promotable({{"allow-migrate", "false"}}),
                   test::clone("C", test::primitive("A"))};
  EXPECT_THAT(hazards(cib.document()), IsEmpty());
}

TEST(Hazards, ColocationWithTheUnpromotedRole) {
  const auto with = [](const char* role, const char* score) {
    return hazards(test::Cib{.resources = {promotable(), test::primitive("A")},
                             .constraints = {test::colocation("near", "A", "DB-clone", score)
                                                 .with({{"with-rsc-role", role}})}}
                       .document());
  };
  EXPECT_THAT(with("Unpromoted", "INFINITY"), ElementsAre(HasSubstr("constraint 'near'")));
  EXPECT_THAT(with("Slave", "50"), ElementsAre(HasSubstr("constraint 'near'")));
  EXPECT_THAT(with("Unpromoted", "-INFINITY"), IsEmpty());
  EXPECT_THAT(with("Promoted", "INFINITY"), IsEmpty());
}

TEST(Hazards, MovablePredecessorOfAPromotableClone) {
  test::Cib cib{.resources = {promotable(), test::group("G", {test::primitive("A")}),
                              test::clone("C", test::primitive("B"))},
                .constraints = {test::order("first", "G", "DB-clone")}};
  EXPECT_THAT(hazards(cib.document()), ElementsAre(HasSubstr("resource 'G' has no stickiness")));
  cib.sections = {test::rsc_defaults({{"resource-stickiness", "1"}})};
  EXPECT_THAT(hazards(cib.document()), IsEmpty());
  cib.sections = {};
  cib.constraints = {test::order("cloned", "C", "DB-clone"),
                     test::order("promotes", "G", "DB-clone", "start", "promote"),
                     test::order("optional", "G", "DB-clone").with({{"kind", "Optional"}})};
  EXPECT_THAT(hazards(cib.document()), IsEmpty());
}

TEST(Hazards, IgnoredQuorum) {
  test::Cib cib{.properties = {{"no-quorum-policy", "ignore"}}, .nodes = test::nodes(2)};
  EXPECT_THAT(hazards(cib.document()), IsEmpty());
  cib.nodes = test::nodes(3);
  EXPECT_THAT(hazards(cib.document()), ElementsAre(HasSubstr("split brain")));
  cib.properties.push_back({"stonith-action", "off"});
  EXPECT_THAT(hazards(cib.document()), IsEmpty());
  cib.resources = {test::primitive("F", "stonith:fence_scsi").meta({{"provides", "unfencing"}})};
  EXPECT_THAT(hazards(cib.document()), ElementsAre(HasSubstr("split brain")));
}

}  // namespace
}  // namespace mainstay::cib_edit
