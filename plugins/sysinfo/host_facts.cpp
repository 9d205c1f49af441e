// SPDX-License-Identifier: Apache-2.0
#include "plugins/sysinfo/host_facts.h"

#include <mntent.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/utsname.h>

#include <array>
#include <cstdlib>
#include <fstream>
#include <memory>

namespace mainstay::sysinfo {
namespace {

using Fields = std::multimap<std::string, std::string>;

/// The lines "NAME: VALUE" of a file in /proc. Equal names keep their order.
Fields read_fields(const char* path) {
  Fields fields;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) {
    const std::size_t colon = line.find(": ");
    if (colon != std::string::npos && colon > 0) {
      fields.emplace(line.substr(0, line.find_last_not_of("\t ", colon - 1) + 1),
                     line.substr(colon + 2));
    }
  }
  return fields;
}

std::string first(const Fields& fields, const char* name) {
  const auto [begin, end] = fields.equal_range(name);
  return begin == end ? "" : begin->second;
}

/// Rounds up to 50 MiB, because each change of an attribute runs the scheduler.
std::string coarse_megabytes(const std::string& kilobytes) {
  constexpr long long kStep = 50;
  const long long megabytes = std::strtoll(kilobytes.c_str(), nullptr, 10) / 1024;
  return kilobytes.empty() ? "" : std::to_string((megabytes + kStep - 1) / kStep * kStep);
}

std::optional<dev_t> block_device(const char* path) {
  struct stat status {};
  const bool is_device = ::stat(path, &status) == 0 && S_ISBLK(status.st_mode);
  return is_device ? std::optional(status.st_rdev) : std::nullopt;
}

/// Empty if the device is not mounted.
std::string mount_point_of(dev_t device) {
  const std::unique_ptr<FILE, int (*)(FILE*)> table(::setmntent("/proc/self/mounts", "re"),
                                                    &::endmntent);
  mntent entry{};
  std::array<char, 8192> text{};
  while (table && ::getmntent_r(table.get(), &entry, text.data(), text.size()) != nullptr) {
    if (entry.mnt_fsname[0] == '/' && block_device(entry.mnt_fsname) == device) {
      return entry.mnt_dir;
    }
  }
  return "";
}

}  // namespace

std::map<std::string, std::string> host_facts() {
  utsname kernel{};
  ::uname(&kernel);
  const Fields cpus = read_fields("/proc/cpuinfo");
  const Fields memory = read_fields("/proc/meminfo");
  std::string load;
  std::ifstream("/proc/loadavg") >> load;
  std::map<std::string, std::string> facts = {
      {"arch", kernel.machine},
      {"os", std::string(kernel.sysname) + "-" + kernel.release},
      {"cpu_info", first(cpus, "model name")},
      {"cpu_speed", first(cpus, "bogomips")},
      {"cpu_cores", std::to_string(cpus.count("processor"))},
      {"cpu_load", load},
      {"free_swap", coarse_megabytes(first(memory, "SwapFree"))},
      {"ram_total", coarse_megabytes(first(memory, "MemTotal"))},
      // Existing rules are tuned to the script, which reports inactive memory as free.
      {"ram_free", coarse_megabytes(first(memory, "Inactive"))},
  };
  std::erase_if(facts, [](const auto& fact) { return fact.second.empty(); });
  return facts;
}

std::optional<std::int64_t> free_megabytes(const std::string& path) {
  const auto device = block_device(path.c_str());
  struct statvfs space {};
  if (::statvfs((device ? mount_point_of(*device) : path).c_str(), &space) != 0) {
    return std::nullopt;
  }
  return static_cast<std::int64_t>(space.f_bavail * space.f_frsize >> 20U);
}

}  // namespace mainstay::sysinfo
