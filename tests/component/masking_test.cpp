// SPDX-License-Identifier: Apache-2.0
// No parameter that an installed agent describes as a secret appears in logs or reports.
#include <gtest/gtest.h>

#include <regex>

#include "core/base/harmless_values.h"
#include "ocf-compat/fence_agent.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay {
namespace {

/// By the description, because the rule under test uses the name.
bool is_described_as_secret(const agent::ParameterInfo& parameter) {
  const auto flags = std::regex::icase | std::regex::nosubs;
  static const std::regex secret(
      "password|passphrase|secret|token|credential|community|cookie|(api|access|auth\\w*|kg|shared|"
      "private) key",
      flags);
  // It only names the place of the secret, or its owner.
  static const std::regex indirect(
      "file|script|path|director|user ?name|user store|url|time|name of|whether|use ", flags);
  return parameter.type != "boolean" && std::regex_search(parameter.shortdesc, secret) &&
         !std::regex_search(parameter.shortdesc, indirect);
}

std::vector<agent::AgentInfo> installed_agents() {
  const ocf::Installation installation;
  std::vector<agent::AgentInfo> agents;
  const auto add = [&](Result<agent::AgentInfo> info) {
    if (info) {
      agents.push_back(std::move(*info));
    }
  };
  for (const auto& [provider, type] : ocf::list_scripts(installation)) {
    add(ocf::describe_script(installation, provider, type));
  }
  for (const std::string& type : ocf::list_fence_agents(installation)) {
    add(ocf::describe_fence_agent(installation, type));
  }
  return agents;
}

TEST(Masking, CoversTheSecretsOfEveryInstalledAgent) {
  const std::vector<agent::AgentInfo> agents = installed_agents();
  if (agents.size() < 100) {
    GTEST_SKIP() << "the packages resource-agents and fence-agents are not installed";
  }
  int secrets = 0;
  for (const agent::AgentInfo& info : agents) {
    for (const agent::ParameterInfo& parameter : info.parameters) {
      if (!is_described_as_secret(parameter)) {
        continue;
      }
      ++secrets;
      for (const char* value : {"hunter2", "123456", "c2VjcmV0+/=="}) {
        EXPECT_FALSE(is_harmless(parameter.name, value))
            << info.type << " " << parameter.name << "=" << value << ": " << parameter.shortdesc;
      }
    }
  }
  EXPECT_GT(secrets, 100);
  std::cout << agents.size() << " agents have " << secrets << " secrets\n";
}

}  // namespace
}  // namespace mainstay
