// SPDX-License-Identifier: Apache-2.0
#include "core/node/history_log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "core/cib/excerpt.h"
#include "tests/support/cib_builder.h"
#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using namespace std::chrono_literals;
namespace observed = model::observed;

/// The parameter: whether the CIB is so large that a thread reads it.
class History : public ::testing::TestWithParam<bool>, protected test::ManualSystem {
 protected:
  History() {
    history_.observe(observed::Membership{{{"node1", observed::Presence::online}}, true}, 1);
    history_.observe(observed::Idle{}, 1);
    written();
  }

  void create(const std::string& resource) {
    resources_.push_back(test::primitive(resource));
    cib_ = configuration();
    history_.observe(observed::CibChanged{"root", "node1", "0.1.0", "change"}, resources_.size());
  }
  std::string written(Duration time = 1s) {
    loop.finish_threads();
    loop.advance(time);
    return join(take_log(), "\n");
  }

  test::Elements resources_;
  cib::Document cib_ = configuration();
  HistoryLog history_{loop, [this] { return history::Recorder::Moment{cib_, loop.now().local()}; }};

 private:
  cib::Document configuration() const {
    test::NvPairs padding;
    while (GetParam() && padding.size() <= cib::kLargeCib) {
      padding.push_back({"pad" + std::to_string(padding.size()), "1"});
    }
    return test::Cib{.epoch = 1, .nodes = {test::node(1).params(padding)}, .resources = resources_}
        .document();
  }
};

TEST_P(History, IsWrittenAsSoonAsTheClusterIsIdle) {
  create("Web");
  history_.observe(observed::Idle{}, 2);
  EXPECT_THAT(written(0s), HasSubstr("Web"));
}

TEST_P(History, ShowsANewResourceOfABusyClusterAtTheSecondTick) {
  create("Web");
  history_.tick();
  EXPECT_THAT(written(), Not(HasSubstr("Web")));
  history_.tick();
  EXPECT_THAT(written(), HasSubstr("Web"));
}

TEST_P(History, TakesUpTheChangesThatArriveDuringARead) {
  for (const char* resource : {"Web", "Mail"}) {
    create(resource);
    history_.observe(observed::Idle{}, 2);
  }
  loop.finish_threads();
  EXPECT_THAT(written(), HasSubstr("Mail"));
}

TEST_P(History, LosesNothingWhenTheDaemonExits) {
  history_.observe(observed::FencingRequested{"node7", "off", "client"}, 2);
  history_.close();
  EXPECT_THAT(join(take_log(), "\n"), HasSubstr("node7"));
}

INSTANTIATE_TEST_SUITE_P(Sizes, History, ::testing::Bool());

}  // namespace
}  // namespace mainstay::node
