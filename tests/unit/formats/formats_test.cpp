// SPDX-License-Identifier: Apache-2.0
// Compares the bytes of every message and record between processes with those in recorded/. Other
// releases read and write these bytes, so a recorded line must not change.
// MAINSTAY_RECORD_FORMATS=1 writes the files, for a new sample.
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>

#include "core/api/session/messages.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/read_file.h"
#include "core/cib_store/record_files.h"
#include "core/controller/replica/replica.h"
#include "core/controller/wire/codec.h"
#include "core/controller/wire/link_protocol.h"
#include "core/controller/wire/packed_messages.h"
#include "core/executor/host/action_record.h"
#include "core/executor/host_protocol.h"
#include "core/executor/started.h"
#include "core/ipc/audited_command.h"
#include "core/membership/corosync_frames.h"
#include "core/report/status/procedure_record.h"
#include "tests/support/cib_builder.h"

namespace mainstay {
namespace {

using namespace controller;

constexpr WallTime kSent{Duration{1'700'000'000'123}};

std::string hex_of(std::string_view bytes) {
  std::string text;
  for (const char byte : bytes) {
    text += formatted("{:02x}", static_cast<unsigned char>(byte));
  }
  return text;
}

/// Decodes the bytes and encodes the result. None if the decoder refuses them.
using RoundTrip = std::function<std::optional<std::string>(const std::string&)>;

template <class Decoder, class Encoder>
RoundTrip round_trip(Decoder decoder, Encoder encoder) {
  return [=](const std::string& bytes) -> std::optional<std::string> {
    const auto decoded = decoder(bytes);
    return decoded ? std::optional<std::string>(encoder(*decoded)) : std::nullopt;
  };
}

void collect_keys(const Json& json, const std::string& path, std::vector<std::string>& paths) {
  if (!json.is_structured()) {
    return;
  }
  for (const auto& [key, value] : json.items()) {
    if (json.is_object()) {
      paths.push_back(formatted("{}/{}", path, key));
    }
    collect_keys(value, formatted("{}/{}", path, key), paths);
  }
}

/// The lines of one file in recorded/.
class Recording {
 public:
  enum class Syntax { binary, cbor, json };

  Recording(Syntax syntax, RoundTrip again) : syntax_(syntax), again_(std::move(again)) {}

  /// Also records which keys may be missing: earlier releases do not send all of them.
  void add(const std::string& bytes) {
    EXPECT_EQ(again_(bytes), bytes);
    text_ += (syntax_ == Syntax::json ? bytes : hex_of(bytes)) + "\n";
    if (syntax_ == Syntax::binary) {
      return;
    }
    const Json json = syntax_ == Syntax::json ? Json::parse(bytes) : Json::from_cbor(bytes);
    std::vector<std::string> paths;
    collect_keys(json, "", paths);
    std::string optional;
    for (const std::string& path : paths) {
      const Json without = json.patch({{{"op", "remove"}, {"path", path}}});
      const std::vector<std::uint8_t> cbor = Json::to_cbor(without);
      if (again_(syntax_ == Syntax::json ? without.dump()
                                         : std::string(cbor.begin(), cbor.end()))) {
        optional += " " + path;
      }
    }
    text_ += optional.empty() ? "" : "  optional:" + optional + "\n";
  }

  void compare_with(const std::string& name) const {
    const std::string path = formatted("{}/{}.txt", MAINSTAY_RECORDED_FORMATS, name);
    if (std::getenv("MAINSTAY_RECORD_FORMATS") != nullptr) {
      std::ofstream(path) << text_;
    }
    EXPECT_EQ(text_, read_file(path, 1UL << 20U).value_or(""));
  }

 private:
  Syntax syntax_;
  RoundTrip again_;
  std::string text_;
};

DispatchedAction full_action() {
  return {"1:2:0:dc",  "node1",   "A",          "start", {"ocf", "p", "T"}, Duration{3},
          Duration{4}, "restart", {{"p", "q"}}, {{"p"}}, {{"m", "n"}}};
}

fencing::Attempt full_attempt(const char* device, fencing::DeviceKind kind) {
  return {device,   "off", "node1", Duration{1}, Duration{2}, fencing::Outcome::timed_out,
          "reason", kind,  true};
}

fencing::Fencing full_fencing() {
  return {"id",
          "node2",
          "session",
          "reboot",
          "client",
          "node1",
          {full_attempt("bmc", fencing::DeviceKind::agent)},
          {Duration{5}, Duration{6}, true}};
}

fencing::PastFencing full_past_fencing() {
  return {"node2", "off", "client", "node1", "node3", true, "reason", kSent};
}

RestartRecord full_restart_record() {
  return {{{"name", "value"}},
          {"node2"},
          {"A"},
          {{"A", "node1", "node2"}},
          8,
          {2},
          "<tickets/>",
          {full_fencing()},
          {{"far1", "boot"}},
          {2, {{"far2", ""}}}};
}

Welcome full_welcome() {
  return {1, "boot", "life", 2, "history", 3, {{"key", 4}}, true, {"A"}};
}

cib::Change full_change() {
  return {{cib::Edit::Kind::set_attributes, "/cib", "<a/>", {{"k", "v"}}, "before"}};
}

records::Copy full_copy() {
  return {{{"db", {"\xff", {1, 2}, 3, 4}}}, {5, 6}, 7, true};
}

records::Standing full_standing() {
  return {true, {1}, {{"db", 2}}};
}

std::vector<Message> cluster_messages() {
  const cib::Origin origin{"client", "user", "node"};
  Offer plain;
  plain.level = 5;
  return {plain,
          Offer{1,
                2,
                "node1",
                "session",
                {2, 1},
                true,
                {3, 4, 5},
                6,
                4,
                {7, {8, 9, 0}},
                full_restart_record(),
                true,
                {"node2"},
                true,
                {"A"},
                true,
                {2, {{"far1", "boot"}}},
                {{"A", "node1", "node2"}}},
          Snapshot{1, "\xff"},
          EditCib{},
          EditCib{1, full_change(), origin, "once"},
          SwapCib{1, "<cib/>", origin},
          RunActions{{DispatchedAction{}}},
          RunActions{{full_action()}, {{"key", "reason"}}},
          OperationResult{},
          OperationResult{.action = {}, .exit_reason = {}, .kinds = model::ParameterKinds{}},
          OperationResult{full_action(),
                          -1,
                          2,
                          model::OperationStatus::timed_out,
                          "\xff",
                          Duration{3},
                          Duration{4},
                          true,
                          {{"r", "s"}}},
          OperationCancelled{"key", "node1", "A", "monitor", Duration{1}},
          OperationLost{"key"},
          NodeAttribute{},
          NodeAttribute{"node1", "name", "\xff", 1, true, Duration{2}},
          ShutdownNode{},
          Leaving{},
          QuorumInfo{},
          QuorumInfo{1, true, {{1, "node1"}}, {{2, "node2"}}, 3},
          PlanReport{1, true, {"blocked"}},
          PlanReport{1, true, {}, {"waiting"}, {{"input"}}},
          GiveUp{1},
          GiveUp{1, true},
          Stored{.version = {}, .ring = 0},
          Stored{{1, 2, 3}, 4, "error"},
          EndRound{1},
          Barrier{},
          Barrier{1},
          FenceRequested{},
          FenceRequested{"id", "node2", "off", "client", "node1", {Duration{1}, Duration{2}, true}},
          FenceStep{},
          FenceStep{"id", 1, full_attempt("watchdog", fencing::DeviceKind::agent)},
          FenceStep{"id", 1, full_attempt("watchdog", fencing::DeviceKind::watchdog)},
          FenceStepEnded{},
          FenceStepEnded{"id", 1, fencing::Outcome::failed, "\xff", true},
          FenceEnded{"id", full_past_fencing()},
          ForgetPast{1, "node2"},
          WriteDampened{"name", 1},
          Returned{true},
          PowerOnEnded{"id", "\xff"},
          RemoteConnected{},
          RemoteConnected{"far1", full_welcome()},
          RemoteUnreachable{"far1", 1, LinkFault::rejected, "reason"},
          RemoteLost{"far1", 1},
          RemoteReturned{"far1", 1},
          RemoteReport{"far1", 1, 2, "\xff"},
          OweNotifications{{DispatchedAction{}}},
          MemberSilent{1, "session"},
          AdoptConfiguration{"<cib/>", {{1, 2}, {3, 0}}, {{1, 1}}},
          Witnessed{1},
          Snapshot{1, "\xff", {DispatchedAction{}}},
          RecordMessage{{1, records::Offer{full_copy(), full_standing(), {{1, 2}}}}},
          RecordMessage{{1, records::Stored{2}}},
          RecordMessage{{1, records::Open{}}},
          RecordMessage{{1, records::Write{"db", {2, 3}, "\xff", 4}}, 5}};
}

/// Every alternative of the variant must have a sample.
template <class Variant>
std::vector<Variant> complete(std::vector<Variant> samples) {
  std::set<std::size_t> types;
  for (const Variant& sample : samples) {
    types.insert(sample.index());
  }
  EXPECT_EQ(types.size(), std::variant_size_v<Variant>);
  return samples;
}

const auto kEncode = [](const auto& message) { return encode(message); };

TEST(Formats, ClusterMessages) {
  Recording recording(Recording::Syntax::cbor, round_trip(controller::decode, kEncode));
  for (const Message& message : complete(cluster_messages())) {
    recording.add(encode(Envelope{"session", kSent, message}));
  }
  recording.compare_with("cluster_messages");
}

TEST(Formats, RestartRecord) {
  Recording recording(Recording::Syntax::cbor, [](const std::string& bytes) {
    const RestartRecord record = decode_restart_record(bytes);
    return record == RestartRecord{} ? std::nullopt : std::optional(encode(record));
  });
  recording.add(encode(RestartRecord{.ring = 1}));
  recording.add(encode(full_restart_record()));
  recording.add(encode(RestartRecord{
      .node = {1, "node1"},
      .session = "session",
      .failures = {{"A", "<lrm_rsc_op/>"}},
      .remote_failures = {{"far1", {"boot", {{"fail-count-A", "1"}}, {{"A", "<lrm_rsc_op/>"}}}}},
      .shutdown_locks = "<lrm_resource/>",
      .resumable = Resumable{7, true, {1}, {{1, "session"}}},
      .state = {"snapshot", "digest", "owed", Duration{9}}}));
  recording.add(encode(RestartRecord{.standing = full_standing()}));
  recording.compare_with("restart_record");
}

TEST(Formats, RestartRecordOfARemoteNode) {
  Recording recording(Recording::Syntax::cbor, [](const std::string& bytes) {
    const RestartRecord record = decode_restart_record(bytes);
    return record == RestartRecord{} ? std::nullopt : std::optional(encode(record));
  });
  recording.add(encode(RestartRecord{.attributes = {{"name", "value"}}}));
  recording.compare_with("remote_restart_record");
}

TEST(Formats, UnfinishedCommand) {
  Recording recording(Recording::Syntax::json,
                      round_trip(report::parse_procedure_record, report::record_text));
  recording.add(report::record_text({"cluster setup c n", {"cluster", "setup"}, "node1", "saved"}));
  recording.compare_with("unfinished_command");
}

/// The records that the next daemon finds in the run directory.
class RunDirectoryFormats : public testing::Test {
 protected:
  RunDirectoryFormats() { std::filesystem::create_directory(directory_); }
  ~RunDirectoryFormats() override { std::filesystem::remove_all(directory_); }

  std::string directory_ = formatted("{}formats-{}", testing::TempDir(), ::getpid());
};

TEST_F(RunDirectoryFormats, StartRecord) {
  const std::string path = directory_ + "/A.json";
  const auto start = [&](const executor::Started& entry) {
    model::ActionRequest request;
    request.resource = "A";
    request.action = "start";
    request.agent = entry.agent;
    request.parameters = entry.parameters;
    request.meta = entry.meta;
    request.force_shell = entry.force_shell;
    std::filesystem::remove(path);
    EXPECT_TRUE(executor::StartedResources(system_files(), directory_).begins(request));
    const std::string line = read_file(path, 4096).value_or("");
    return line.substr(0, line.find('\n'));
  };
  Recording recording(Recording::Syntax::json, [&](const std::string& text) {
    std::ofstream(path) << text;
    const auto entries = executor::StartedResources(system_files(), directory_).entries();
    return entries.empty() ? std::nullopt : std::optional(start(entries.begin()->second));
  });
  recording.add(start({.agent = {"ocf", "p", "T"},
                       .parameters = {{"p", "q"}},
                       .meta = {{"clone-max", "2"}},
                       .force_shell = true}));
  recording.compare_with("start_record");
}

TEST_F(RunDirectoryFormats, ActionRecord) {
  const executor::host::ActionRecordFile file(directory_, "A");
  const std::string path = directory_ + "/A";
  const auto write = [&](const executor::host::ActionRecord& record) {
    EXPECT_TRUE(file.write(record));
    return std::filesystem::read_symlink(path).string();
  };
  Recording recording(Recording::Syntax::binary, [&](const std::string& target) {
    file.remove();
    std::filesystem::create_symlink(target, path);
    return write(file.read().value_or(executor::host::ActionRecord{}));
  });
  recording.add(write({.mark = 1, .host = {2, 3}, .session = 4}));
  recording.compare_with("action_record");
}

TEST_F(RunDirectoryFormats, RecordsOfResources) {
  const std::string path = directory_ + "/records";
  const auto write = [&](const records::Copy& copy) {
    EXPECT_TRUE(cib_store::write_records(system_files(), directory_, encode_cbor(copy)));
    const std::string text = read_file(path, 1UL << 20U).value_or("");
    return text.substr(0, text.find_last_not_of('\n') + 1);  // without the padding
  };
  Recording recording(Recording::Syntax::binary, [&](const std::string& text) {
    std::filesystem::remove(path + ".copy");
    std::ofstream(path) << text;
    const std::string bytes = cib_store::read_records(system_files(), directory_).value_or("");
    return write(decode_cbor<records::Copy>(bytes).value_or(records::Copy{}));
  });
  recording.add(write(full_copy()));
  recording.compare_with("records");
}

Replica busy_replica(int level) {
  const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}, {3, "node3"}};
  const test::Cib cib{.epoch = 1,
                      .resources = {test::primitive("far1", "ocf:pacemaker:remote"),
                                    test::primitive("far2", "ocf:pacemaker:remote")}};
  Replica replica(cib.document());
  replica.admit({{1, {"node1", "s1"}}, {2, {"node2", "s2"}}, {3, {"node3", "s3"}}}, {2, 1, 3},
                level, {}, {{1, full_restart_record()}});
  replica.depart({3});
  EXPECT_TRUE(replica.apply(QuorumInfo{2, true, nodes, nodes, 4}, kSent));
  EXPECT_TRUE(replica.apply(EditCib{.change = {}, .origin = {}, .once = "once"}, kSent));
  DispatchedAction connection = full_action();
  connection.key = "2:2:0:dc";
  connection.resource = "far2";
  connection.agent = {"ocf", "pacemaker", "remote"};
  replica.apply(RunActions{{full_action(), connection}}, kSent);
  replica.apply(RemoteConnected{"far2", full_welcome()}, "node1", kSent);
  replica.apply(NodeAttribute{"node1", "private", "1", 0, true});
  replica.apply(NodeAttribute{"node1", "dampened", "1", 0, false, Duration{5}});
  replica.apply(NodeAttribute{"node2", "dampened", std::nullopt, 0, false, Duration{5}});
  replica.apply(FenceRequested{"old", "node3", "off", "client", "node1"});
  replica.apply(FenceEnded{"old", {.target = "node3", .action = "off"}}, kSent);
  replica.apply(FenceRequested{"new", "node3", "off", "client", "node1"});
  replica.apply(PlanReport{1, false, {"blocked"}});
  return replica;
}

TEST(Formats, Snapshots) {
  Recording recording(Recording::Syntax::cbor,
                      round_trip(Replica::decode, std::mem_fn(&Replica::encode)));
  recording.add(busy_replica(kOldestLevel).encode());
  recording.compare_with("snapshots");
}

/// The members of a new cluster compare this digest.
TEST(Formats, TheDigestOfAStartingNode) {
  EXPECT_EQ(Replica(test::Cib{.epoch = 1, .nodes = test::nodes(2)}.document()).digest(),
            6674339483358204779U);
}

TEST(Formats, ASnapshotWithAnUnknownStateOfARemoteNodeIsRefused) {
  Json snapshot = Json::from_cbor(busy_replica(kLevel).encode());
  std::vector<std::string> paths;
  collect_keys(snapshot, "", paths);
  const auto state =
      std::ranges::find_if(paths, [](const auto& path) { return path.ends_with("/state"); });
  ASSERT_NE(state, paths.end());
  snapshot[Json::json_pointer(*state)] = std::variant_size_v<RemoteState>;
  const std::vector<std::uint8_t> bytes = Json::to_cbor(snapshot);
  EXPECT_FALSE(Replica::decode({bytes.begin(), bytes.end()}));
}

TEST(Formats, Links) {
  Recording recording(Recording::Syntax::binary, round_trip(link::from_frame, link::to_frame));
  for (const link::Message& message : complete<link::Message>(
           {link::Open{1, true}, full_welcome(), link::Refusal{"reason"},
            link::Resume{"history", 1}, link::Resume{"history", 1, {{"name", true, "value", true}}},
            link::Run{full_action()}, link::Acknowledge{1}, link::Align{{"a"}, {"b"}, true},
            link::Adopt{"name", true, "value", true}, link::Hint{"A"}, link::Release{},
            link::Superseded{}, link::Report{1, "\xff"}, link::Started{{"A"}},
            link::AgentsInstalled{}, link::Relay{1, "body"}, link::CheckPrimary{"A", 1},
            link::PrimaryWorks{{"A", 1}}})) {
    recording.add(link::to_frame(message));
  }
  recording.compare_with("links");
}

TEST(Formats, Requests) {
  Recording recording(Recording::Syntax::json,
                      round_trip(ipc::decode_audited_request, [](const auto& audited) {
                        return ipc::encode(audited.request, audited.command);
                      }));
  const cib::Origin origin{"client", "user", "node"};
  for (const ipc::Request& request : complete<ipc::Request>(
           {ipc::QueryStatus{},
            ipc::QueryStatus{ipc::QueryStatus::Scope::node_attributes, "node1"},
            ipc::QueryTimes{},
            ipc::QueryCounters{},
            ipc::QueryDone{},
            ipc::QueryDone{"once"},
            ipc::ChangeCib{},
            ipc::ChangeCib{full_change(), origin, "once"},
            ipc::ReplaceCib{"<cib/>", origin},
            ipc::ChangeAttribute{"", {"name", std::nullopt}},
            ipc::ChangeAttribute{"node1", {"name", "value", Duration{1}, true}},
            ipc::AwaitIdle{},
            ipc::AwaitChange{"seen"},
            ipc::FenceNode{"node2", "on", ""},
            ipc::FenceNode{"node2", "off", "client", {Duration{1}, Duration{2}, true}, true},
            ipc::ConfirmFenced{"node2", "client"},
            ipc::ForgetFencings{"node2"},
            ipc::Hold{ipc::Hold::Kind::resource, "Web", Duration{1}},
            ipc::Hold{ipc::Hold::Kind::procedure, "drill"},
            ipc::QueryRole{"Web"},
            ipc::Hold{ipc::Hold::Kind::resource, "db", Duration{1}, "reinit"},
            ipc::QueryRecord{"db"},
            ipc::WriteRecord{"db", "1.2", "value", true}})) {
    recording.add(ipc::encode(request, "command"));
  }
  recording.compare_with("requests");
}

TEST(Formats, Replies) {
  Recording recording(Recording::Syntax::json, round_trip(ipc::decode_reply, kEncode));
  const model::Node self{1, "node1"};
  const ipc::ClusterStatus status{{self,
                                   true,
                                   true,
                                   {2, true, {self}, {{self}}, {{2, "node2"}}},
                                   "node1",
                                   true,
                                   {"in flight"},
                                   {"blocked"},
                                   {},
                                   {{"node1", {{"name", "value"}}}},
                                   true},
                                  "corosync",
                                  {"notice"},
                                  "0.3.0",
                                  {full_fencing()},
                                  {full_past_fencing()}};
  const model::MonitorTimes times{"A",         "monitor",   Duration{1}, Duration{2}, 3,
                                  Duration{4}, Duration{5}, Duration{6}, Duration{7}, {8}};
  for (const ipc::Reply& reply : std::vector<ipc::Reply>{
           {},
           {fail(Errc::conflict, "context"), "detail", status, "<cib/>", {times}},
           {Error{std::make_error_code(std::errc::no_such_device), "context"},
            "",
            ipc::ClusterStatus{},
            "",
            {{}}}}) {
    recording.add(ipc::encode(reply));
  }
  recording.add(ipc::encode(
      ipc::Reply{.record = model::RecordView{"value",
                                             "1.2",
                                             true,
                                             true,
                                             true,
                                             "obstacle",
                                             "limitation",
                                             {{"node1", agent::NodeState::online, "shared"}}}}));
  recording.compare_with("replies");
}

TEST(Formats, ApiSessions) {
  Recording to_session(Recording::Syntax::json, round_trip(api::decode_to_session, kEncode));
  for (const api::ToSession& message : complete<api::ToSession>(
           {api::Login{"user", "password", "from", "key", "name", "code"},
            api::HostLogin{"key", "from"},
            api::ApiRequest{1, "GET", "/path", "query", "body", "tag", "key"}, api::Watch{true}})) {
    to_session.add(api::encode(message));
  }
  to_session.compare_with("api_to_session");
  Recording to_gate(Recording::Syntax::json, round_trip(api::decode_to_gate, kEncode));
  for (const api::ToGate& message : complete<api::ToGate>(
           {api::ApiResponse{1, 404, "body", "type", "tag"}, api::Changed{"version"}})) {
    to_gate.add(api::encode(message));
  }
  to_gate.compare_with("api_to_gate");
}

/// These two formats have the byte order of the machine.
class LocalFormats : public ::testing::Test {
  void SetUp() override {
    if (std::endian::native != std::endian::little) {
      GTEST_SKIP() << "the samples were recorded on a little-endian machine";
    }
  }
};

TEST_F(LocalFormats, AgentHosts) {
  using namespace executor;
  const auto bytes_of = [](const Frame& frame) { return *executor::encode(frame); };
  Recording recording(Recording::Syntax::binary, round_trip(executor::decode, bytes_of));
  for (const Frame& frame : complete<Frame>(
           {RunFrame{1,
                     "A",
                     "ocf",
                     "p",
                     "T",
                     "start",
                     {{"p", "q"}},
                     {{"m", "n"}},
                     Duration{2},
                     Duration{3}},
            ReadyFrame{7, "failure"}, SpawnedFrame{1, 2}, EndedFrame{},
            EndedFrame{.reason = "", .kinds = model::ParameterKinds{}},
            EndedFrame{1, Ending::declined, 2, true, true, "reason", {{"r", "s"}}},
            UnwatchFrame{"A"}, ChangedFrame{"A"}, AttributeFrame{{"name", std::nullopt}},
            AttributeFrame{{"name", "value", Duration{1}}}, CancelFrame{1},
            ReportFrame{1, model::AgentReport::Kind::output, {"a", "b"}}})) {
    recording.add(bytes_of(frame));
  }
  recording.compare_with("agent_hosts");
}

TEST_F(LocalFormats, CorosyncHelper) {
  using namespace membership;
  Recording recording(Recording::Syntax::binary, [](const std::string& bytes) {
    FrameReader reader;
    reader.add(bytes);
    return membership::encode(reader.next()->value());
  });
  const model::Node self{1, "node1"};
  const model::View view{2,
                         true,
                         {self},
                         {{self, 3}, {{2, "node2"}, 4}},
                         {{5, "node5"}},
                         {{5, 6}},
                         Duration{7},
                         {true, false, 8, true}};
  for (const Frame& frame :
       complete<Frame>({PayloadFrame{"payload"}, LeaveFrame{}, ViewFrame{self, view},
                        MessageFrame{1, "payload"}, EndFrame{fail(Errc::conflict, "context")},
                        PingFrame{}, DeviceFrame{true}})) {
    recording.add(membership::encode(frame));
  }
  recording.compare_with("corosync_helper");
}

}  // namespace
}  // namespace mainstay
