// SPDX-License-Identifier: Apache-2.0
// A change must have the same result with and without the index: earlier releases have none.
#include "core/cib/id_index.h"

#include <gtest/gtest.h>

#include <random>

#include "core/cib/edit.h"

namespace mainstay::cib {
namespace {

Edit random_edit(std::mt19937& random) {
  const auto one_of = [&](const std::vector<std::string>& words) {
    return words[random() % words.size()];
  };
  const auto id = [&] { return one_of({"a", "b", "c", "d", "e", "f", ""}); };
  const auto name = [&] { return one_of({"primitive", "group", "obj_ref"}); };
  const std::string section = one_of({"/cib/configuration/resources", "/cib/status"});
  const auto step = [&] {
    return one_of({"/", "//"}) + one_of({name(), "*"}) + "[@id='" + id() + "']";
  };
  const std::string outer = name();
  Edit edit{
      .kind = static_cast<Edit::Kind>(random() %
                                      (static_cast<unsigned>(Edit::Kind::unset_attributes) + 1)),
      .path = one_of({section + step(), section + step() + step(), step()}),
      .xml = "<" + outer + " id='" + id() + "'><" + name() + " id='" + id() + "'/></" + outer + ">",
      .attributes = {{"id", id()}},
      .before = one_of({"", id()})};
  if ((edit.kind == Edit::Kind::create || edit.kind == Edit::Kind::merge) && random() % 2 == 0) {
    edit.path = section;
  }
  return edit;
}

TEST(IdIndex, DoesNotChangeTheResultOfAnEdit) {
  int applied = 0;
  for (unsigned seed = 0; seed < 20; ++seed) {
    std::mt19937 random(seed);
    Document indexed;
    Document searched;
    {
      Transaction long_change(TreeAccess::of(indexed).xml);
      for (int count = 0; count < 20 * IdIndex::kUnindexedSearches; ++count) {
        const Edit edit = random_edit(random);
        Transaction short_change(TreeAccess::of(searched).xml);
        const Status expected = short_change.perform(edit);
        short_change.keep();
        const Status done = long_change.perform(edit);
        ASSERT_EQ(done ? "" : done.error().context, expected ? "" : expected.error().context)
            << seed;
        ASSERT_EQ(indexed.compact_text(), searched.compact_text()) << seed;
        applied += done && edit.kind != Edit::Kind::remove_all ? 1 : 0;
      }
    }
    EXPECT_EQ(indexed.text(), Document().text());
  }
  EXPECT_GT(applied, 1'000);
}

}  // namespace
}  // namespace mainstay::cib
