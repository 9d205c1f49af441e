// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_request.h"

#include <array>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::api {
namespace {

using Record = std::array<std::string, 5>;

/// "5:node1" for each field: bodies are long, and may hold any bytes.
void append_record(std::string& bytes, const Record& record) {
  for (const std::string& field : record) {
    bytes.append(std::to_string(field.size())).append(":").append(field);
  }
}

template <class Value>
Result<std::vector<Value>> decode_records(std::string_view bytes, Value (*value_of)(Record)) {
  std::vector<Value> values;
  while (!bytes.empty()) {
    Record record;
    for (std::string& field : record) {
      const auto size = parse_number<std::size_t>(take_until(bytes, ':'));
      if (!size || *size > bytes.size()) {
        return fail(Errc::invalid_input,
                    "the data exchanged with mainstay-tls is truncated. Try again, and reinstall "
                    "the mainstay package if this recurs");
      }
      field = bytes.substr(0, *size);
      bytes.remove_prefix(*size);
    }
    values.push_back(value_of(std::move(record)));
  }
  return values;
}

HostRequest request_in(Record record) {
  HostRequest request{.host = std::move(record[0]),
                      .path = std::move(record[2]),
                      .body = std::move(record[3]),
                      .address = std::move(record[4])};
  for (std::string_view keys = record[1]; !keys.empty();) {
    request.keys.emplace_back(take_until(keys, ' '));
  }
  return request;
}

HostResponse response_in(Record record) {
  HostResponse response{.key = std::move(record[2]),
                        .status = parse_number<unsigned>(record[3]).value_or(0),
                        .body = std::move(record[4])};
  if (const auto code = parse_number<int>(record[0])) {
    response.error = fail(static_cast<Errc>(*code), std::move(record[1]));
  }
  return response;
}

std::string code_text(const Error& error) {
  const std::error_code other = make_error_code(Errc::unavailable);
  return std::to_string((error.code.category() == other.category() ? error.code : other).value());
}

}  // namespace

HostRequest request_to(const KnownHosts& known, const std::string& host, std::string path,
                       std::string body) {
  return {host, keys_of(known, host), std::move(path), std::move(body), address_of(known, host)};
}

std::string encode(const std::vector<HostRequest>& requests) {
  std::string bytes;
  for (const HostRequest& each : requests) {
    append_record(bytes, {each.host, join(each.keys, " "), each.path, each.body, each.address});
  }
  return bytes;
}

std::string encode(const std::vector<HostResponse>& responses) {
  std::string bytes;
  for (const HostResponse& each : responses) {
    append_record(bytes,
                  {each.error ? code_text(*each.error) : "", each.error ? each.error->context : "",
                   each.key, std::to_string(each.status), each.body});
  }
  return bytes;
}

Result<std::vector<HostRequest>> decode_requests(std::string_view bytes) {
  return decode_records(bytes, request_in);
}

Result<std::vector<HostResponse>> decode_responses(std::string_view bytes) {
  return decode_records(bytes, response_in);
}

}  // namespace mainstay::api
