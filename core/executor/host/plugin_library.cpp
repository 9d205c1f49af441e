// SPDX-License-Identifier: Apache-2.0
// The only file that uses Boost.DLL.
#define BOOST_DLL_USE_STD_FS
#include "core/executor/host/plugin_library.h"

#include <cstring>

#include <boost/dll/shared_library.hpp>

#include "core/agent/agent_call.h"
#include "core/base/child_process.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/executor/host/digest.h"

namespace mainstay::executor::host {
namespace {

constexpr const char* kSymbol = "mainstay_agent_plugin";

}  // namespace

namespace {

constexpr std::size_t kMaxPluginSize = std::size_t{256} << 20U;

/// A mapped file that is overwritten crashes the process, so a copy in memory is loaded. If that
/// fails, the file itself is loaded: it may need $ORIGIN, or the system may forbid executable
/// memory files. Throws if the file cannot be loaded either.
std::shared_ptr<boost::dll::shared_library> load_private_copy(const std::string& file,
                                                              const Result<std::string>& bytes) {
  const auto open = [](const std::filesystem::path& path) {
    return std::make_shared<boost::dll::shared_library>(path, boost::dll::load_mode::rtld_now);
  };
  Result<UniqueFd> copy = bytes ? file_in_memory(*bytes) : bytes.error();
  if (!copy) {
    return open(file);
  }
  try {
    auto library = open("/proc/self/fd/" + std::to_string(copy->get()));
    (void)copy->release();  // The loader identifies the library by this path.
    return library;
  } catch (const std::exception&) {
    return open(file);
  }
}

}  // namespace

Result<PluginLibrary> PluginLibrary::load(const std::string& file) {
  try {
    const Result<std::string> bytes = read_file(file, kMaxPluginSize);
    auto library = load_private_copy(file, bytes);
    if (!library->has(kSymbol)) {
      return fail(Errc::unsupported, formatted("the library does not export {}", kSymbol));
    }
    // By itself first: of a table of another version nothing else may be relied on.
    const auto version = library->get<const std::uint32_t>(kSymbol);
    if (version != agent::abi::kVersion) {
      return fail(Errc::unsupported, agent::version_mismatch(version));
    }
    const auto& table = library->get<const agent::abi::Plugin>(kSymbol);
    // Only what `size` covers is there; what an older plugin lacks reads as null.
    const std::string wrong = agent::defect(table);
    if (!wrong.empty()) {
      return fail(Errc::unsupported, wrong);
    }
    struct Loaded {
      std::shared_ptr<boost::dll::shared_library> library;
      agent::abi::Plugin table{};
    };
    auto loaded = std::make_shared<Loaded>();
    loaded->library = std::move(library);
    std::memcpy(&loaded->table, &table,
                std::min<std::size_t>(table.size, sizeof(agent::abi::Plugin)));
    const agent::abi::Plugin* copy = &loaded->table;
    return PluginLibrary(std::move(loaded), copy, bytes ? digest_of(*bytes) : "");
  } catch (const std::exception& error) {
    return fail(Errc::unsupported, std::string("cannot load the library: ") + error.what());
  }
}

}  // namespace mainstay::executor::host
