// SPDX-License-Identifier: Apache-2.0
#include "core/membership/corosync_frames.h"

#include <gtest/gtest.h>

namespace mainstay::membership {
namespace {

const model::View kView{.ring_seq = 1ULL << 40U,
                        .quorate = true,
                        .hosts = {{1, "alpha"}, {2, "beta"}},
                        .members = {{{1, "alpha"}, 7}},
                        .configured = {{1, "alpha"}, {2, ""}},
                        .votes = {{2, 3}},
                        .gathering = Duration{5'000}};

TEST(CorosyncFrames, KeepEverythingHoweverTheStreamIsCut) {
  const std::string stream = encode(ViewFrame{{1, "alpha"}, kView}) +
                             encode(MessageFrame{2, "hello"}) + encode(PayloadFrame{""}) +
                             encode(LeaveFrame{}) +
                             encode(EndFrame{fail(Errc::already_exists, "another one")});
  for (const std::size_t piece : {std::size_t{1}, std::size_t{7}, stream.size()}) {
    FrameReader reader;
    std::vector<std::string> seen;
    for (std::size_t at = 0; at < stream.size(); at += piece) {
      reader.add(std::string_view(stream).substr(at, piece));
      for (auto frame = reader.next(); frame && *frame; frame = reader.next()) {
        if (const auto* view = std::get_if<ViewFrame>(&**frame)) {
          EXPECT_EQ(view->view, kView);
          seen.push_back("view for " + view->self.name);
        } else if (const auto* message = std::get_if<MessageFrame>(&**frame)) {
          seen.push_back(std::to_string(message->from) + " " + std::string(message->payload));
        } else if (const auto* end = std::get_if<EndFrame>(&**frame)) {
          EXPECT_EQ(end->reason.code, Errc::already_exists);
          seen.push_back(end->reason.context);
        } else {
          seen.emplace_back(std::holds_alternative<LeaveFrame>(**frame) ? "leave" : "payload");
        }
      }
    }
    EXPECT_EQ(seen, (std::vector<std::string>{"view for alpha", "2 hello", "payload", "leave",
                                              "another one"}));
  }
}

TEST(CorosyncFrames, WhatIsNoneIsRefused) {
  FrameReader noise;
  noise.add("GET / HTTP/1.1\r\n");
  EXPECT_FALSE(noise.next());
  std::string view = encode(ViewFrame{{1, "alpha"}, kView});
  view[5 + 4] = '\x7F';  // the length of a name: more than there is
  FrameReader cut;
  cut.add(view);
  EXPECT_FALSE(cut.next());
}

}  // namespace
}  // namespace mainstay::membership
