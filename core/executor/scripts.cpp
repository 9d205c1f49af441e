// SPDX-License-Identifier: Apache-2.0
#include "core/executor/scripts.h"

#include <algorithm>

namespace mainstay::executor {
namespace {

bool is_component(const std::string& name) {
  return !name.empty() && name.front() != '.' && name.find('/') == std::string::npos;
}

bool can_be_run(Files& files, const std::string& path) {
  return files.status(path).value_or(FileStatus{}).is_program;
}

bool systemd_runs(Files& files, const ScriptPlaces& places) {
  return files.exists(places.system_root + "/run/systemd/system");
}

}  // namespace

std::vector<std::string> ScriptPlaces::unit_directories() const {
  std::vector<std::string> found;
  for (const char* place : {"/etc", "/usr/local/lib", "/usr/lib", "/lib"}) {
    found.push_back(system_root + place + "/systemd/system");
  }
  return found;
}

bool has_script(Files& files, const ScriptPlaces& places, const model::AgentName& name) {
  if (!is_component(name.type)) {
    return false;
  }
  if (name.standard == "lsb") {
    return can_be_run(files, places.init_directory() + "/" + name.type);
  }
  if (name.standard == "stonith") {
    return name.type.starts_with("fence_") &&
           can_be_run(files, places.fence_directory() + "/" + name.type);
  }
  return name.standard == "ocf" && is_component(name.provider) &&
         can_be_run(files, places.ocf_root + "/resource.d/" + name.provider + "/" + name.type);
}

std::string file_version(Files& files, const std::string& path) {
  return files.status(path).value_or(FileStatus{}).version;
}

std::string class_of_service(Files& files, const ScriptPlaces& places, const std::string& type) {
  return has_script(files, places, {"lsb", "", type}) || !systemd_runs(files, places) ? "lsb"
                                                                                      : "systemd";
}

bool lacks_unit(Files& files, const ScriptPlaces& places, const std::string& type) {
  if (!systemd_runs(files, places)) {
    return false;
  }
  // What has a suffix is a service or another kind of unit: "data.mount", "my.app".
  std::vector<std::string> names{type + ".service", type};
  if (const std::size_t at = type.find('@'); at != std::string::npos) {
    names.push_back(type.substr(0, at + 1) + ".service");
  }
  std::vector<std::string> folders = places.unit_directories();
  for (const char* made :
       {"system", "generator", "generator.early", "generator.late", "transient"}) {
    folders.push_back(places.system_root + "/run/systemd/" + made);
  }
  return std::none_of(folders.begin(), folders.end(), [&](const std::string& folder) {
    return std::any_of(names.begin(), names.end(), [&](const std::string& file) {
      return is_component(file) && files.exists(folder + "/" + file);
    });
  });
}

}  // namespace mainstay::executor
