// SPDX-License-Identifier: Apache-2.0
// The first line is the stamp. Each further line has a plugin's type, file and inspection,
// separated by tabs.
#include "core/executor/host/inventory_cache.h"

#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/words.h"
#include "core/executor/host/catalog_json.h"
#include "core/executor/host/digest.h"
#include "core/executor/scripts.h"

namespace mainstay::executor::host {

std::string plugins_stamp(const std::vector<std::string>& files) {
  std::string versions;
  for (const std::string& file : files) {
    versions += formatted("{} {}\n", file, file_version(system_files(), file));
  }
  return digest_of(versions);
}

void save_inventory(const std::string& path, const std::string& stamp, const Inventory& inventory) {
  std::string text = stamp + "\n";
  for (const Plugin& plugin : inventory.plugins) {
    text += formatted("{}\t{}\t{}\n", plugin.info.type, plugin.file, render_inspection(plugin));
  }
  (void)system_files().replace(path, text, 0644);
}

std::optional<Inventory> load_inventory(const std::string& path, const std::string& stamp,
                                        const model::AgentName& agent) {
  constexpr std::size_t kMaxSize = std::size_t{16} << 20U;
  const std::string text = system_files().read(path, kMaxSize).value_or("");
  std::string_view rest = text;
  if (take_until(rest, '\n') != stamp) {
    return std::nullopt;
  }
  Inventory inventory;
  while (!rest.empty()) {
    std::string_view line = take_until(rest, '\n');
    if (const std::string_view type = take_until(line, '\t'); type != agent.type && type != "*") {
      continue;
    }
    const std::string file(take_until(line, '\t'));
    Result<Plugin> plugin = parse_inspection(file, line);
    if (!plugin) {
      return std::nullopt;
    }
    inventory.plugins.push_back(std::move(*plugin));
  }
  return inventory;
}

}  // namespace mainstay::executor::host
