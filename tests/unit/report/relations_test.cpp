// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/relations.h"

#include <gtest/gtest.h>

#include "core/cib_edit/constraints.h"
#include "core/cib_edit/groups.h"
#include "core/cib_edit/resource_sets.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::report {
namespace {

cib::Document shop() {
  auto cib = cib_edit::two_nodes();
  cib_edit::must_apply(cib, cib_edit::create(cib, "VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10"));
  for (const char* name : {"Web", "Data", "Log"}) {
    cib_edit::must_apply(cib, cib_edit::create(cib, std::string(name) + " systemd:" + name, false));
  }
  cib_edit::must_apply(cib,
                       cib_edit::add_to_group(cib, "shop", cib_edit::args("Data Web"), "", ""));
  cib_edit::must_apply(cib, cib_edit::add_order(cib, cib_edit::args("VIP then shop"), false));
  return cib;
}

TEST(Relations, AreTheTreeThatPcsPrints) {
  const auto cib = shop();
  EXPECT_EQ(*relations_text(cib, "VIP", false),
            "VIP\n"
            "`- order\n"
            "   |  start VIP then start shop\n"
            "   `- shop\n"
            "      `- inner resource(s)\n"
            "         |  members: Data Web\n"
            "         |- Data\n"
            "         `- Web\n");
  EXPECT_EQ(*relations_text(cib, "Web", true),
            "Web (resource: systemd:Web)\n"
            "`- outer resource (shop)\n"
            "   `- shop (resource: group)\n"
            "      |- inner resource(s) (shop)\n"
            "      |  |  members: Data Web\n"
            "      |  `- Data (resource: systemd:Data)\n"
            "      `- order (order-VIP-shop-mandatory)\n"
            "         |  start VIP then start shop\n"
            "         `- VIP (resource: ocf:heartbeat:IPaddr2)\n");
}

TEST(Relations, TellEachThingOnceWhereOrdersMakeACircle) {
  auto cib = shop();
  cib_edit::must_apply(cib, cib_edit::add_order(cib, cib_edit::args("shop then Log"), false));
  cib_edit::must_apply(cib, cib_edit::add_order(cib, cib_edit::args("VIP then Log"), false));
  EXPECT_EQ(*relations_text(cib, "Log", false),
            "Log\n"
            "|- order\n"
            "|  |  start VIP then start Log\n"
            "|  `- VIP\n"
            "|     `- order [displayed elsewhere]\n"
            "`- order\n"
            "   |  start shop then start Log\n"
            "   `- shop\n"
            "      |- inner resource(s)\n"
            "      |  |  members: Data Web\n"
            "      |  |- Data\n"
            "      |  `- Web\n"
            "      `- order\n"
            "         |  start VIP then start shop\n"
            "         `- VIP [displayed elsewhere]\n");
}

TEST(Relations, WantAResourceThatIsThere) {
  EXPECT_FALSE(relations_text(shop(), "Nope", false));
}

}  // namespace
}  // namespace mainstay::report
