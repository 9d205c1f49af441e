// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "core/cib/date.h"
#include "core/crm_tools/dates.h"

namespace mainstay::cli::crm {
namespace {

LocalTime moment(const std::string& text) {
  return cib::parse_date(text, {.utc = {}, .offset = std::chrono::hours(1)}).value();
}

TEST(Iso8601, WritesADateInEachForm) {
  const LocalTime noon = moment("2026-01-31 12:00:00 +01:00");
  EXPECT_EQ(date_text(noon, DateForm::utc), "2026-01-31 11:00:00Z");
  EXPECT_EQ(date_text(noon, DateForm::local), "2026-01-31 12:00:00 +01:00");
  EXPECT_EQ(date_text(noon, DateForm::ordinal), "2026-031 11:00:00Z");
  EXPECT_EQ(date_text(noon, DateForm::week), "2026-W05-6 11:00:00Z");
  EXPECT_EQ(date_text(noon, DateForm::epoch), "1769857200");
  EXPECT_EQ(date_text(noon, DateForm::seconds), "63905454000");
}

TEST(Iso8601, SaysWhatADurationIs) {
  struct Case {
    const char* duration;
    const char* text;  ///< null: it is none
  };
  for (const auto& [duration, text] :
       {Case{"P1M", "1 month"}, Case{"PT5M", "300 seconds (5 minutes)"}, Case{"P1W", "7 days"},
        Case{"PT1S", "1 second"}, Case{"P0D", "0 seconds"},
        Case{"P1Y2M3DT4H5M6S",
             "1 year 2 months 3 days 14706 seconds (4 hours 5 minutes 6 seconds)"},
        Case{"P", nullptr}, Case{"5M", nullptr}, Case{"P1H", "3600 seconds (1 hour)"},
        Case{"P1M2", nullptr}, Case{"-P1M", nullptr}, Case{"P99999999999M", nullptr}}) {
    const auto parsed = IsoDuration::parse(duration);
    ASSERT_EQ(parsed.has_value(), text != nullptr) << duration;
    if (parsed) {
      EXPECT_EQ(parsed->text(), text) << duration;
    }
  }
}

TEST(Iso8601, ReadsPeriods) {
  struct Case {
    const char* period;
    const char* start;
    const char* end;
  };
  for (const auto& [text, start, end] :
       {Case{"2005-040/2005-043", "2005-02-09 00:00:00Z", "2005-02-12 00:00:00Z"},
        Case{"2005-040/P1M", "2005-02-09 00:00:00Z", "2005-03-09 00:00:00Z"},
        Case{"P1M/2005-040", "2005-01-09 00:00:00Z", "2005-02-09 00:00:00Z"}}) {
    const auto period = parse_period(text, LocalTime{});
    ASSERT_TRUE(period) << text;
    EXPECT_EQ(date_text(period->first, DateForm::utc), start) << text;
    EXPECT_EQ(date_text(period->second, DateForm::utc), end) << text;
  }
  EXPECT_FALSE(parse_period("2005-040", LocalTime{}));
  EXPECT_FALSE(parse_period("P1M/P1M", LocalTime{}));
}

}  // namespace
}  // namespace mainstay::cli::crm
