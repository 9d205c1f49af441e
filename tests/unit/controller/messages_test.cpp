// SPDX-License-Identifier: Apache-2.0
#include "core/controller/wire/messages.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "core/controller/replica/replica.h"
#include "core/controller/wire/cbor.h"
#include "core/controller/wire/packed_messages.h"

namespace mainstay::controller {
namespace {

DispatchedAction action() {
  return {.key = "3:1:0:uuid",
          .node = "node1",
          .resource = "VIP",
          .task = "start",
          .agent = {"ocf", "heartbeat", "IPaddr2"},
          .interval = Duration{10'000},
          .timeout = Duration{20'000},
          .on_fail = "restart",
          .parameters = {{"ip", "192.168.56.10"}},
          .meta = {{"timeout", "20000"}}};
}

template <class Body>
Body round_trip(Body body) {
  const WallTime sent{Duration{1'700'000'000'123}};
  Result<Envelope> back =
      decode(encode({.session = "s/1", .sent = sent, .message = std::move(body)}));
  EXPECT_TRUE(back);
  EXPECT_EQ(back->session, "s/1");
  EXPECT_EQ(back->sent, sent);
  return std::get<Body>(back->message);
}

TEST(Messages, EveryFieldOfAResultComesBack) {
  const OperationResult result =
      round_trip(OperationResult{.action = action(),
                                 .call_id = 12,
                                 .rc = 7,
                                 .status = model::OperationStatus::timed_out,
                                 .exit_reason = "not UTF-8: \xff",
                                 .took = Duration{5},
                                 .queued = Duration{6},
                                 .kinds = model::ParameterKinds{.restart = " a ", .secret = ""}});
  EXPECT_EQ(result.kinds, (model::ParameterKinds{.restart = " a ", .secret = ""}));
  EXPECT_EQ(result.action, action());
  EXPECT_EQ(result.call_id, 12);
  EXPECT_EQ(result.rc, 7);
  EXPECT_EQ(result.status, model::OperationStatus::timed_out);
  EXPECT_EQ(result.exit_reason, "not UTF-8: \xff");
  EXPECT_EQ(result.took, Duration{5});
  EXPECT_EQ(result.queued, Duration{6});
}

TEST(Messages, TheEndOfARoundComesBack) {
  EXPECT_EQ(round_trip(EndRound{7}).ballot, 7U);
  round_trip(Barrier{});
  round_trip(Returned{true});
}

TEST(Messages, OffersEditsFactsAndReportsComeBack) {
  const Offer offer = round_trip(Offer{.ballot = 3,
                                       .view = ~0ULL,
                                       .name = "node1",
                                       .session = "x",
                                       .seniority = {2, 1},
                                       .quorate = true,
                                       .version = {1, 2, 3},
                                       .state_digest = 1ULL << 63U});
  EXPECT_EQ(offer.view, ~0ULL);
  EXPECT_EQ(offer.seniority, (std::vector<std::uint32_t>{2, 1}));
  EXPECT_EQ(offer.version, (cib::Version{1, 2, 3}));
  EXPECT_EQ(offer.state_digest, 1ULL << 63U);
  const cib::Edit edit{.kind = cib::Edit::Kind::set_attributes,
                       .path = "/cib",
                       .xml = "<a b=\"\xc3\xa4\"/>",
                       .attributes = {{"k", "v"}},
                       .before = "z"};
  const EditCib edits = round_trip(EditCib{7, {edit}, {"cibadmin", "root", "node1"}, "key"});
  EXPECT_EQ(edits.once, "key");
  EXPECT_EQ(edits.change, cib::Change{edit});
  EXPECT_EQ(edits.origin.user, "root");
  const NodeAttribute set = round_trip(NodeAttribute{"node2", "pingd", "100 \xff", 7});
  EXPECT_EQ(set.node, "node2");
  EXPECT_EQ(set.request, 7U);
  EXPECT_EQ(set.name, "pingd");
  EXPECT_EQ(set.value, "100 \xff");
  EXPECT_EQ(round_trip(NodeAttribute{"node2", "pingd", std::nullopt}).value, std::nullopt);
  EXPECT_EQ(round_trip(Stored{{0, 12, 3}}).version, (cib::Version{0, 12, 3}));
  const QuorumInfo quorum_info{
      .dc = 1, .quorate = true, .hosts = {{1, "a"}}, .configured = {{1, "a"}, {2, "b"}}};
  EXPECT_EQ(round_trip(quorum_info), quorum_info);
  const PlanReport report{.position = 9, .idle = true, .blocked = {"node2 must be fenced"}};
  EXPECT_EQ(round_trip(report), report);
}

TEST(Messages, LargeByteStringsKeepTheirPlaces) {
  const auto bytes = [](std::size_t size, std::uint8_t value) {
    return Json::binary(std::vector<std::uint8_t>(size, value));
  };
  for (const std::size_t size : {4095UL, 4096UL, 70'000UL}) {
    const Json json = {{"a", bytes(0, 0)},
                       {"b", {bytes(size, 0x40), bytes(3, 1), bytes(size, 0x5F)}},
                       {"c", std::string(size, 'x')},
                       {"d", bytes(size, 2)}};
    const std::string encoded = to_cbor(json);
    EXPECT_EQ(parse_cbor(encoded).value_or(Json()), json);
    EXPECT_FALSE(parse_cbor(encoded.substr(0, encoded.size() - 1)));
    EXPECT_FALSE(parse_cbor(encoded + '\0'));
  }
}

TEST(Messages, GarbageIsRefusedAndNeverThrows) {
  const std::string good = encode({.session = "s", .sent = {}, .message = RunActions{{action()}}});
  for (std::size_t size = 0; size < good.size(); ++size) {
    EXPECT_FALSE(decode(good.substr(0, size)));
  }
  for (std::size_t at = 0; at < good.size(); ++at) {
    std::string bent = good;
    bent[at] = static_cast<char>(bent[at] ^ 0x55);
    (void)decode(bent).has_value();
  }
  EXPECT_FALSE(decode(std::string(100'000, '\x81')));                   // arrays within arrays
  for (const char nested : {'\x7F', '\x5F', '\x9F', '\xBF', '\xC6'}) {  // indefinite lengths, tags
    EXPECT_FALSE(decode(std::string(1'000'000, nested)));
    EXPECT_FALSE(decode("\xA1" + std::string(1'000'000, nested)));  // as the key of a map
  }
}

TEST(Messages, AnotherWireVersionIsRefusedWithAReason) {
  std::string bytes;
  nlohmann::json::to_cbor({{"v", kWireVersion + 1}, {"s", ""}, {"w", 0}, {"t", "x"}, {"b", 1}},
                          bytes);
  const Result<Envelope> result = decode(bytes);
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, make_error_code(Errc::unsupported));
}

std::vector<Envelope> packable_messages() {
  DispatchedAction with_own = action();
  with_own.own_parameters = {"ip"};
  const WallTime sent{Duration{1'700'000'000'123}};
  return {{"s/1", sent, RunActions{{action(), with_own}, {{"key", "reason"}}}},
          {"s/2", sent,
           OperationResult{with_own, -1, -2, model::OperationStatus::timed_out, "not UTF-8: \xff",
                           Duration{5}, Duration{-6}, true,
                           model::ParameterKinds{.restart = " a ", .secret = " b "}}},
          {"", WallTime{}, OperationResult{}}};
}

TEST(PackedMessages, KeepEveryFieldAndTheirOrder) {
  const std::vector<Envelope> sent = packable_messages();
  std::string batch;
  for (const Envelope& envelope : sent) {
    batch += pack(envelope).value();
  }
  const auto received = decode_all(batch);
  ASSERT_TRUE(received);
  ASSERT_EQ(received->size(), sent.size());
  for (std::size_t index = 0; index < sent.size(); ++index) {
    EXPECT_EQ(encode((*received)[index]), encode(sent[index]));
  }
}

TEST(PackedMessages, IncludeOtherFrequentMessages) {
  const Envelope report{"s/1", WallTime{}, PlanReport{9, true, {}, {}, {{"#", "ping"}}}};
  const Envelope run = packable_messages().front();
  EXPECT_FALSE(pack({"s/1", WallTime{}, Leaving{}}));
  EXPECT_EQ(pack(report).value().front(), '\3');
  const std::string batch = pack(report).value() + pack(run).value() + pack(report).value();
  EXPECT_FALSE(decode_all(batch.substr(0, batch.size() - 1)));
  const auto received = decode_all(batch);
  ASSERT_TRUE(received);
  ASSERT_EQ(received->size(), 3U);
  EXPECT_EQ(encode((*received)[1]), encode(run));
  EXPECT_EQ(std::get<PlanReport>(received->back().message), std::get<PlanReport>(report.message));
}

/// Members of later releases must read these bytes.
TEST(PackedMessages, HaveAFixedLayout) {
  const DispatchedAction small{"K",         "N",           "R", "T",          {"S", "P", "Y"},
                               Duration{3}, Duration{129}, "F", {{"p", "q"}}, {{"o"}},
                               {{"m", "n"}}};
  const OperationResult result{
      small,       4,    7,           model::OperationStatus::cancelled, "E", Duration{5},
      Duration{6}, true, {{"r", "s"}}};
  EXPECT_EQ(pack({"X", WallTime{Duration{2}}, result}),
            "\2\1X\2\1R\1T\1K\1N\1S\1P\1Y\3\201\1\1F\1\1p\1q\1\1\1o\1\1m\1n"
            "\4\7\1\1E\5\6\1\1\1\1r\1s");
}

TEST(PackedMessages, AreRefusedIfTruncatedOrFollowedByOtherBytes) {
  for (const Envelope& envelope : packable_messages()) {
    const std::string good = pack(envelope).value();
    for (std::size_t size = 0; size < good.size(); ++size) {
      EXPECT_FALSE(decode_all(good.substr(0, size)));
    }
    EXPECT_FALSE(decode_all(good + encode(envelope)));
  }
  EXPECT_FALSE(decode_all("\1\1s\1" + std::string(8, '\xff') + "\1"));  // a huge count of actions
}

}  // namespace
}  // namespace mainstay::controller
