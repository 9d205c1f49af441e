// SPDX-License-Identifier: Apache-2.0
// agent_driver HOST_PROGRAM PLUGIN_DIRECTORY: the daemon's executor for a test in another language.
// Each line of the input is an action as JSON, and each line of the output is its result.
#include <exception>
#include <iostream>
#include <optional>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/base/json.h"
#include "core/executor/agent_executor.h"
#include "core/model/agent_report.h"
#include "core/os/linux/linux_system.h"

namespace mainstay {
namespace {

model::ActionRequest request_of(const Json& action, std::uint64_t id) {
  model::ActionRequest request;
  request.call_id = id;
  request.resource = action.at("resource");
  request.agent = model::AgentName::parse(action.at("agent").get<std::string>()).value_or({});
  request.action = action.at("action");
  for (const auto& [name, value] : action.at("parameters").items()) {
    request.parameters[name] = value.get<std::string>();
  }
  for (const auto& [name, value] : action.at("meta").items()) {
    request.meta[name] = value.get<std::string>();
  }
  request.timeout = Duration(action.at("timeout_ms").get<int>());
  request.interval = Duration(action.at("interval_ms").get<int>());
  request.force_shell = action.at("by_script");
  return request;
}

void serve(const std::string& host_program, const std::string& plugin_directory) {
  boost::asio::io_context reactor;
  os::LinuxSystem system(reactor);
  executor::AgentExecutor executor(
      system.parts(), {.host_program = host_program, .plugin_directory = plugin_directory});
  Json attributes = Json::object();
  executor.on_attribute([&attributes](const model::AttributeUpdate& update) {
    if (!model::is_agent_report(update.name)) {
      attributes[update.name] = update.value ? Json(*update.value) : Json();
    }
  });
  std::uint64_t last = 0;
  for (std::string line; std::getline(std::cin, line); attributes.clear()) {
    std::optional<model::ActionOutcome> outcome;
    executor.run(request_of(parse_json(line), ++last),
                 [&outcome](model::ActionOutcome result) { outcome = std::move(result); });
    while (!outcome) {
      reactor.restart();
      reactor.run_one();
    }
    std::cout << to_line({{"code", outcome->exit_code},
                          {"timed_out", outcome->status == model::OperationStatus::timed_out},
                          {"reason", outcome->exit_reason},
                          {"note", outcome->note},
                          {"attributes", attributes}})
              << '\n'
              << std::flush;
  }
}

}  // namespace
}  // namespace mainstay

int main(int argc, char** argv) {
  try {
    if (argc != 3) {
      std::cerr << "usage: agent_driver HOST_PROGRAM PLUGIN_DIRECTORY\n";
      return 2;
    }
    mainstay::serve(argv[1], argv[2]);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "agent_driver: " << error.what() << '\n';
    return 1;
  }
}
