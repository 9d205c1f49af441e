// SPDX-License-Identifier: Apache-2.0
// iso8601: parses and prints dates, durations and periods.
#include <optional>
#include <string>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/cib/date.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/dates.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

struct DateOptions {
  std::string date;
  std::string duration;
  std::optional<std::string> period;
  std::string expected;
  DateForm form = DateForm::utc;
  bool now = false;
};

int is_none(Run& run, const char* kind, const std::string& text) {
  return run.print_error(kInvalidParameter, formatted("Invalid {} specified: {}", kind, text));
}

int write_output(Run& run, const DateOptions& request) {
  const LocalTime now = local_now();
  std::optional<LocalTime> moment;
  if (request.now) {
    moment = now;
    run.print(formatted("Current date/time: {}\n", date_text(now, request.form)));
  }
  if (!request.date.empty()) {
    moment = cib::parse_date(request.date, now);
    if (!moment) {
      return is_none(run, "date/time", request.date);
    }
    run.print(formatted("Date: {}\n", date_text(*moment, request.form)));
  }
  if (!request.duration.empty()) {
    const auto duration = IsoDuration::parse(request.duration);
    if (!duration) {
      return is_none(run, "duration", request.duration);
    }
    run.print(formatted("Duration: {}\n", duration->text()));
    if (moment) {
      moment = duration->after(*moment);
      run.print(formatted("Duration ends at: {}\n", date_text(*moment, request.form)));
    }
  }
  if (request.period) {
    const auto period = parse_period(*request.period, now);
    if (!period) {
      return is_none(run, "interval", *request.period);
    }
    run.print(formatted("Period: {} to {}\n", date_text(period->first, request.form),
                        date_text(period->second, request.form)));
  }
  const bool is_other =
      !request.expected.empty() && moment && date_text(*moment, request.form) != request.expected;
  return is_other ? kError : kOk;
}

}  // namespace

int iso8601(int argc, char** argv) {
  Run run("iso8601");
  DateOptions request;
  const Grammar app = run.grammar();
  const auto form = [&](const char* names, DateForm wanted, const char* text) {
    app.add_flag(
        names, [&request, wanted] { request.form = wanted; }, text);
  };
  app.add_flag("-n,--now", request.now, "Show the current date and time");
  app.add_option("-d,--date", request.date,
                 "Parse this date, for example 2026-01-31 or '2026-01-31 12:00:00 +01:00'");
  app.add_option("-D,--duration", request.duration, "Parse this duration, for example P1M or PT5M");
  app.add_option("-p,--period", request.period, "Parse this period, given as START/END");
  app.add_option("-E,--expected", request.expected,
                 "Exit with 1 if the resulting date differs from this text");
  form("-s,--seconds", DateForm::seconds, "Show dates as seconds since the year 0");
  form("-S,--epoch", DateForm::epoch, "Show dates as seconds since 1970");
  form("-L,--local", DateForm::local, "Show dates in the local time zone");
  form("-O,--ordinal", DateForm::ordinal, "Show dates with the day of the year");
  form("-W,--week", DateForm::week, "Show dates with the week of the year");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  return write_output(run, request);
}

}  // namespace mainstay::cli::crm
