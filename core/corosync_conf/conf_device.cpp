// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_device.h"

#include <array>
#include <span>
#include <string_view>

#include "core/base/format.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/corosync_options.h"

namespace mainstay::corosync_conf {
namespace {

using Names = std::span<const std::string_view>;

constexpr std::array<std::string_view, 2> kDevice = {"sync_timeout", "timeout"};
constexpr std::array<std::string_view, 8> kNetDevice = {"algorithm",
                                                        "connect_timeout",
                                                        "force_ip_version",
                                                        "host",
                                                        "keep_active_partition_tie_breaker",
                                                        "port",
                                                        "tie_breaker",
                                                        "tls"};
constexpr std::array<std::string_view, 4> kHeuristics = {"interval", "mode", "sync_timeout",
                                                         "timeout"};

/// Corosync insists on it for "ffsplit", and takes it for no other algorithm.
void settle_votes(ConfSection& device) {
  if (device.value_of("model") == "net") {
    device.set("votes", device.section("net").value_of("algorithm") == "ffsplit" ? "1" : "");
  }
}

ConfSection* device_of(ConfSection& conf) {
  for (ConfSection* quorum : conf.sections("quorum")) {
    for (ConfSection* device : quorum->sections("device")) {
      if (!device->value_of("model").empty()) {
        return device;
      }
    }
  }
  return nullptr;
}

Error no_device() {
  return fail(Errc::not_found, "no quorum device is defined in this cluster");
}

Status check_heuristics(const Options& options) {
  for (const auto& [name, value] : options) {
    const std::array<std::string_view, 1> program = {name};
    const bool is_program = name.starts_with("exec_") && name.size() > 5;
    if (Status fits = check_option(name, value, "heuristics",
                                   is_program ? Names(program) : Names(kHeuristics));
        !fits) {
      return fits;
    }
  }
  return Done{};
}

/// Parses the device's arguments. An update passes its current `model`.
Result<QuorumDevice> device_args(const Strings& args, const std::string& model) {
  QuorumDevice device{.model = model, .generic = {}, .of_model = {}, .heuristics = {}};
  for (const KeywordArgs& part : by_keyword(args, {"model", "heuristics"})) {
    Strings given = part.args;
    if (part.keyword == "model" && model.empty() && !given.empty()) {
      device.model = given.front();
      given.erase(given.begin());
    }
    if (part.keyword == "heuristics") {
      const auto options = parse_options(given);
      const Status fits = options ? check_heuristics(*options) : options.error();
      if (!fits) {
        return fits.error();
      }
      device.heuristics = *options;
      continue;
    }
    const bool is_generic = part.keyword.empty();
    const auto options = known_options(given, is_generic ? "quorum device" : "quorum device model",
                                       is_generic ? Names(kDevice) : Names(kNetDevice));
    if (!options) {
      return options.error();
    }
    (is_generic ? device.generic : device.of_model) = *options;
  }
  if (device.model != "net") {
    return fail(Errc::invalid_input,
                device.model.empty()
                    ? "no quorum device model specified. Use: [NAME=VALUE]... model net host=HOST "
                      "algorithm=ffsplit|lms [heuristics NAME=VALUE...]"
                    : "'" + device.model + "' is not a valid model value, use 'net'");
  }
  if (const auto algorithm = device.of_model.find("algorithm");
      algorithm != device.of_model.end() && algorithm->second.empty()) {
    return fail(Errc::invalid_input, "'' is not a valid algorithm value, use 'ffsplit', 'lms'");
  }
  return device;
}

void put_device(ConfSection& section, const QuorumDevice& device) {
  for (const auto& [name, value] : device.generic) {
    section.set(name, value);
  }
  for (const auto& [name, value] : device.of_model) {
    section.section(device.model).set(name, value);
  }
  for (const auto& [name, value] : device.heuristics) {
    section.section("heuristics").set(name, value);
  }
  settle_votes(section);
}

}  // namespace

QuorumDevice quorum_device(const ConfSection& conf) {
  const ConfSection& section = conf.at("quorum").at("device");
  const std::string model = section.value_of("model");
  QuorumDevice device{.model = model,
                      .generic = section.settings(),
                      .of_model = section.at(model).settings(),
                      .heuristics = section.at("heuristics").settings()};
  device.generic.erase("model");
  return device;
}

Status add_device(ConfSection& conf, const Strings& args) {
  if (device_of(conf) != nullptr) {
    return fail(Errc::already_exists, "quorum device is already defined");
  }
  const auto device = device_args(args, "");
  if (!device) {
    return device.error();
  }
  for (const char* name : {"host", "algorithm"}) {
    if (!device->of_model.contains(name)) {
      return fail(Errc::invalid_input,
                  formatted("required quorum device model option '{}' is missing", name));
    }
  }
  ConfSection& quorum = conf.section("quorum");
  quorum.remove_sections("device");
  for (const char* contradicting :
       {"allow_downscale", "auto_tie_breaker", "last_man_standing", "last_man_standing_window"}) {
    quorum.set(contradicting, "");
  }
  ConfSection& section = quorum.add_section("device");
  section.set("model", device->model);
  put_device(section, *device);
  settle_two_node(conf);
  return Done{};
}

Status update_device(ConfSection& conf, const Strings& args) {
  ConfSection* const section = device_of(conf);
  if (section == nullptr) {
    return no_device();
  }
  const auto device = device_args(args, section->value_of("model"));
  if (!device) {
    return device.error();
  }
  for (const char* name : {"host", "algorithm"}) {
    const auto given = device->of_model.find(name);
    if (given != device->of_model.end() && given->second.empty()) {
      return fail(Errc::invalid_input,
                  formatted("cannot remove quorum device model option '{}': it is required", name));
    }
  }
  put_device(*section, *device);
  return Done{};
}

Status remove_device(ConfSection& conf) {
  if (device_of(conf) == nullptr) {
    return no_device();
  }
  for (ConfSection* quorum : conf.sections("quorum")) {
    quorum->remove_sections("device");
  }
  settle_two_node(conf);
  return Done{};
}

Status remove_heuristics(ConfSection& conf) {
  ConfSection* const device = device_of(conf);
  if (device == nullptr) {
    return no_device();
  }
  device->remove_sections("heuristics");
  return Done{};
}

}  // namespace mainstay::corosync_conf
