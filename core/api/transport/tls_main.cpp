// SPDX-License-Identifier: Apache-2.0
// mainstay-tls: does for the command `mainstay` what takes OpenSSL, which is slower to load than
// most commands are to run.
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "core/api/transport/host_client.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/secrets.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kLongestInput = 256UL << 20U;

Duration milliseconds_in(const std::string& word) {
  return Duration(std::atoll(word.c_str()));
}

Result<std::string> ask(const std::string& input, const HostPatience& patience) {
  const auto requests = decode_requests(input);
  const auto own = requests ? open_host_key(kGateDirectory) : requests.error();
  return own ? Result<std::string>(encode(ask_hosts(*requests, *own, patience))) : own.error();
}

Result<std::string> serve(const std::vector<std::string>& words, const std::string& input) {
  if (words.size() == 2 && words[0] == "key") {
    const auto key = open_host_key(kGateDirectory, words[1].c_str());
    return key ? Result<std::string>(key->digest) : key.error();
  }
  if (words.size() == 3 && words[0] == "ask") {
    return ask(input, {.connect = milliseconds_in(words[1]), .all = milliseconds_in(words[2])});
  }
  if (words.size() == 1 && words[0] == "check") {
    const Status checked = check_certificate(input);
    return checked ? Result<std::string>("") : checked.error();
  }
  return fail(Errc::invalid_input,
              "mainstay-tls is for the command mainstay: key FILE | ask MS MS | check");
}

}  // namespace
}  // namespace mainstay::api

int main(int argc, char** argv) {
  using namespace mainstay;
  leave_no_core();
  const auto input = argc > 1 ? read_file("-", api::kLongestInput) : Result<std::string>("");
  const auto answer = input ? api::serve({argv + 1, argv + argc}, *input) : input;
  print_to(answer ? stdout : stderr, "{}", answer ? *answer : answer.error().context + "\n");
  return answer ? 0 : 1;
}
