// SPDX-License-Identifier: Apache-2.0
// What differs between the versions 1 and 2 of sdbus-c++: names of buses and objects are plain
// strings or types of their own, and a few functions have other names.
#pragma once

#include <sdbus-c++/sdbus-c++.h>
#include <systemd/sd-bus.h>

#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

namespace mainstay::systemd {

#if MAINSTAY_SDBUS_MAJOR >= 2
using ServiceName = sdbus::ServiceName;
inline bool process_one(sdbus::IConnection& connection) {
  return connection.processPendingEvent();
}
inline int wake_descriptor(const sdbus::IConnection::PollData& data) {
  return data.eventFd;
}
inline sdbus::Slot add_match(sdbus::IConnection& connection, const std::string& rule,
                             sdbus::message_handler handler) {
  return connection.addMatch(rule, std::move(handler), sdbus::return_slot);
}
#else
using ServiceName = std::string;
inline bool process_one(sdbus::IConnection& connection) {
  return connection.processPendingRequest();
}
/// Version 1 has none; poll(2) ignores negative descriptors.
inline int wake_descriptor(const sdbus::IConnection::PollData&) {
  return -1;
}
inline sdbus::Slot add_match(sdbus::IConnection& connection, const std::string& rule,
                             sdbus::message_handler handler) {
  return connection.addMatch(rule, std::move(handler));
}
#endif

constexpr const char* kService = "org.freedesktop.systemd1";
constexpr const char* kManagerPath = "/org/freedesktop/systemd1";
constexpr const char* kManager = "org.freedesktop.systemd1.Manager";
constexpr const char* kUnit = "org.freedesktop.systemd1.Unit";
constexpr const char* kJobRemoved =
    "type='signal',sender='org.freedesktop.systemd1',interface='org.freedesktop.systemd1.Manager',"
    "member='JobRemoved'";

/// The object of the unit with this name.
inline std::string object_of(const std::string& unit) {
  char* path = nullptr;
  ::sd_bus_path_encode("/org/freedesktop/systemd1/unit", unit.c_str(), &path);
  const std::unique_ptr<char, void (*)(void*)> owner(path, std::free);
  return path == nullptr ? "" : path;
}

/// The unit that a JobRemoved is about.
inline std::string unit_of_job(sdbus::Message& message) {
  std::uint32_t id = 0;
  sdbus::ObjectPath job;
  std::string unit;
  message >> id >> job >> unit;
  return unit;
}

}  // namespace mainstay::systemd
