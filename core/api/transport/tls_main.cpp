// SPDX-License-Identifier: Apache-2.0
// mainstay-tls: does for the command `mainstay` what takes OpenSSL, which is slower to load than
// most commands are to run.
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "core/api/transport/host_client.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/secrets.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kMaxInput = 256UL << 20U;

Duration milliseconds_in(const std::string& word) {
  return Duration(parse_number<Duration::rep>(word).value_or(0));
}

Result<std::string> ask(const std::string& input, const HostTimeouts& timeout) {
  const auto requests = decode_requests(input);
  const auto own = requests ? open_host_key(RebootState::kHostKeyDirectory) : requests.error();
  return own ? Result<std::string>(encode(query_hosts(*requests, *own, timeout))) : own.error();
}

Result<std::string> serve(const std::vector<std::string>& args, const std::string& input) {
  if (args.size() == 2 && args[0] == "key") {
    const auto key = open_host_key(RebootState::kHostKeyDirectory, args[1].c_str());
    return key ? Result<std::string>(key->digest) : key.error();
  }
  if (args.size() == 3 && args[0] == "ask") {
    return ask(input, {.connect = milliseconds_in(args[1]), .all = milliseconds_in(args[2])});
  }
  if (args.size() == 1 && args[0] == "check") {
    const Status checked = check_certificate(input);
    return checked ? Result<std::string>("") : checked.error();
  }
  return fail(Errc::invalid_input,
              "mainstay-tls is an internal helper of the mainstay command. Usage: mainstay-tls key "
              "FILE | ask MS MS | check");
}

}  // namespace
}  // namespace mainstay::api

int main(int argc, char** argv) {
  using namespace mainstay;
  leave_no_core();
  const auto input = argc > 1 ? read_file("-", api::kMaxInput) : Result<std::string>("");
  const auto answer = input ? api::serve({argv + 1, argv + argc}, *input) : input;
  print_to(answer ? stdout : stderr, "{}", answer ? *answer : answer.error().context + "\n");
  return answer ? 0 : 1;
}
