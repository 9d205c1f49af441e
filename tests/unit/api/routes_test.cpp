// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/routes.h"

#include <gtest/gtest.h>

namespace mainstay::api {
namespace {

ApiRequest get(const std::string& path) {
  ApiRequest request;
  request.method = "GET";
  request.path = path;
  return request;
}

TEST(Api, StatusIsTheCommandsOwn) {
  const auto call = call_for(get("/status"));
  ASSERT_TRUE(call);
  EXPECT_EQ(call->args, (std::vector<std::string>{"status", "--json"}));
  const std::string early = "{\n \"last_updated\": \"now\",\n \"nodes\": 1\n}\n";
  const std::string late = "{\n \"last_updated\": \"later\",\n \"nodes\": 1\n}\n";
  const std::string other = "{\n \"last_updated\": \"now\",\n \"nodes\": 2\n}\n";
  const ApiResponse response = response_of(*call, {.exit_status = 0, .output = early});
  EXPECT_EQ(response.body, early);
  EXPECT_EQ(response.tag, response_of(*call, {.exit_status = 0, .output = late}).tag);
  EXPECT_NE(response.tag, response_of(*call, {.exit_status = 0, .output = other}).tag);
}

TEST(Api, WhatDoesNotExistIsNotFound) {
  EXPECT_EQ(http_status(call_for(get("/nothing")).error().code), 404U);
  ApiRequest change = get("/status");
  change.method = "DELETE";
  EXPECT_EQ(http_status(call_for(change).error().code), 400U);
}

TEST(Api, NamesAreNoOptions) {
  const auto call = call_for(get("/explain/My%20Web"));
  ASSERT_TRUE(call);
  EXPECT_EQ(call->args, (std::vector<std::string>{"explain", "My Web", "--json"}));
  EXPECT_FALSE(call_for(get("/explain/-f")));
  EXPECT_FALSE(call_for(get("/explain/%2Df")));
  EXPECT_FALSE(call_for(get("/explain/")));
}

TEST(Api, TheHistoryHasABeginning) {
  ApiRequest request = get("/history");
  request.query = "since=yesterday+22%3A00&other=1";
  const auto call = call_for(request);
  ASSERT_TRUE(call);
  EXPECT_EQ(call->args, (std::vector<std::string>{"events", "--json", "--since=yesterday 22:00"}));
}

ApiRequest post(const std::string& path, const std::string& body) {
  ApiRequest request;
  request.method = "POST";
  request.path = path;
  request.body = body;
  return request;
}

TEST(Api, APlanChangesNothing) {
  const auto call = call_for(post("/plan", R"({"words":["node","standby","node2"]})"));
  ASSERT_TRUE(call);
  EXPECT_EQ(call->args, (std::vector<std::string>{"--plan=json", "node", "standby", "node2"}));
  EXPECT_EQ(call->change, "");
}

TEST(Api, AcceptsArgsAsAnAliasOfWords) {
  const std::string body = R"({"args":["node","standby","node2"]})";
  const auto plan = call_for(post("/plan", body));
  ASSERT_TRUE(plan);
  EXPECT_EQ(plan->args, (std::vector<std::string>{"--plan=json", "node", "standby", "node2"}));
  const auto command = call_for(post("/commands", body));
  ASSERT_TRUE(command);
  EXPECT_EQ(command->args, (std::vector<std::string>{"node", "standby", "node2"}));
  EXPECT_EQ(command->change, "node standby node2");
}

TEST(Api, RejectsInvalidOrAmbiguousArgs) {
  for (const char* wrong :
       {R"({"args":[]})", R"({"args":"status"})", R"({"args":["status"],"words":["status"]})"}) {
    const auto call = call_for(post("/commands", wrong));
    ASSERT_FALSE(call) << wrong;
    EXPECT_EQ(http_status(call.error().code), 400U) << wrong;
    EXPECT_NE(call.error().context.find("'args'"), std::string::npos) << call.error().context;
  }
}

TEST(Api, ACommandIsDoneUnderItsConditionsAndLoggedWithoutValues) {
  ApiRequest request =
      post("/commands", R"({"words":["stonith","create","f","fence_ipmilan","password=x"],
                                             "plan":"9c1e","reason":"new BMC"})");
  request.if_match = "W/\"0.42\"";
  const auto call = call_for(request);
  ASSERT_TRUE(call);
  EXPECT_EQ(call->args, (std::vector<std::string>{"--if-version=0.42", "--if-plan=9c1e", "stonith",
                                                  "create", "f", "fence_ipmilan", "password=x"}));
  EXPECT_EQ(call->change, "stonith create f fence_ipmilan password");
  EXPECT_EQ(call->reason, "new BMC");
  EXPECT_EQ(
      response_of(*call,
                  {.exit_status = 0,
                   .output = "",
                   .report = {.messages = {"done"}, .warnings = {"careful"}, .version = "0.43"}})
          .body,
      R"({"messages":["done"],"version":"0.43","warnings":["careful"]})");
}

TEST(Api, APasswordIsNotLoggedWhereverItStands) {
  for (const char* const args :
       {R"(["host","auth","n2","-p","hunter2"])", R"(["host","auth","n2","-phunter2"])",
        R"(["host","auth","n2","--code","hunter2"])", R"(["host","auth","n2","--code=hunter2"])"}) {
    const auto call = call_for(post("/commands", R"({"words":)" + std::string(args) + "}"));
    ASSERT_TRUE(call) << call.error().context;
    EXPECT_EQ(call->change.find("hunter2"), std::string::npos) << call->change;
  }
}

TEST(Api, WhatHasChangedMeanwhileIsToldApart) {
  const auto call = call_for(post("/commands", R"({"words":["node","standby"]})"));
  ASSERT_TRUE(call);
  EXPECT_EQ(response_of(*call, {.exit_status = 3,
                                .output = "",
                                .report = {.error = fail(Errc::conflict, "alice")}})
                .status,
            412U);
  const ApiResponse other = response_of(*call, {.exit_status = 4,
                                                .output = R"({"plan":"7f"})",
                                                .report = {.error = fail(Errc::conflict, "else")}});
  EXPECT_EQ(other.status, 409U);
  EXPECT_NE(other.body.find(R"("plan":{"plan":"7f"})"), std::string::npos);
}

TEST(Api, WhatIsNoCommandIsRefused) {
  for (const char* wrong : {"", "[]", "{}", R"({"words":[]})", R"({"words":"status"})",
                            R"({"words":[1]})", R"({"words":["a"],"plan":7})"}) {
    EXPECT_EQ(http_status(call_for(post("/commands", wrong)).error().code), 400U) << wrong;
  }
}

TEST(Api, ErrorsKeepTheirKindAndSentence) {
  const auto call = call_for(get("/status"));
  ASSERT_TRUE(call);
  const auto text = [&](int status, std::optional<Error> error) {
    const std::string sent = ipc::encode(ipc::CommandReport{.error = std::move(error)});
    return response_of(*call,
                       {.exit_status = status, .report = ipc::decode_command_report(sent).value()});
  };
  const ApiResponse stopped =
      text(1, fail(Errc::unavailable, "cluster is not currently running on this node"));
  EXPECT_EQ(stopped.status, 503U);
  EXPECT_EQ(
      stopped.body,
      R"({"error":{"code":"unavailable","message":"cluster is not currently running on this node"}})");
  EXPECT_EQ(text(2, usage_error("'x' makes no sense")).status, 400U);
  EXPECT_EQ(text(1, fail_errno("open", EIO)).status, 500U);
  EXPECT_EQ(text(-1, std::nullopt).status, 500U);
}

}  // namespace
}  // namespace mainstay::api
