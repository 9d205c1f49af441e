// SPDX-License-Identifier: Apache-2.0
#include "core/commands/status_monitoring.h"

#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/client/change_wait.h"
#include "core/client/held_signals.h"
#include "core/client/remote_session.h"
#include "core/report/status/health_summary.h"

namespace mainstay::cli {
namespace {

using report::HealthSummary;

constexpr Duration kScreenTick{1000};
constexpr int kRedrawPauseMs = 200;  ///< limits the load on the daemon during a long transition

/// Redraws in place. Long lines are cut and surplus lines are counted, so that the top stays
/// visible.
std::string screen_of(std::string_view text) {
  winsize size{};
  const int rows =
      ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 2 ? size.ws_row : 24;
  std::string screen = "\033[H\033[?7l";
  for (int row = 2; row < rows && !text.empty(); ++row) {
    screen += formatted("\033[K{}\n", take_until(text, '\n'));
  }
  const auto hidden = std::ranges::count(text, '\n');
  return screen + "\033[J\033[?7h" +
         (hidden == 0 ? "" : formatted("({} more lines do not fit)\n", hidden));
}

std::string watch_frame(const Invocation& invocation, const Result<report::StatusView>& view,
                        const StatusFormat& format) {
  if (invocation.has("json")) {
    return to_line(view ? parse_json(format(*view)) : Json{{"error", view.error().context}}) + "\n";
  }
  return view ? format(*view) + "\n"
              : "The status is not available: " + view.error().context + ". Retrying.\n\n";
}

}  // namespace

int check_health(const Invocation& invocation, const StatusSource& source) {
  const bool is_live = invocation.cib_file.empty();
  const Status responds = is_live ? check_daemon_responds(invocation.socket) : Done{};
  const bool hangs = !responds && responds.error().code == Errc::timed_out;
  const auto view = hangs ? responds.error() : source();
  HealthSummary health;
  if (view) {
    health = report::health_summary(*view);
  } else {
    const bool is_down =
        is_live && (view.error().code == Errc::unavailable || view.error().code == Errc::timed_out);
    health.level = is_down ? HealthSummary::Level::critical : HealthSummary::Level::unknown;
    health.text = view.error().context;
  }
  const int code = static_cast<int>(health.level);
  if (invocation.has("json")) {
    print(to_document(
        {{"level", report::level_text(health.level)}, {"code", code}, {"text", health.text}}));
  } else {
    std::string line = printable(report::health_line(health));
    std::ranges::replace(line, '|', '?');  // The character would begin the performance data.
    print(line + (view ? " | " + report::performance_data(*view) : "") + "\n");
  }
  return is_remote_session() ? kDone : code;
}

int watch_status(const Invocation& invocation, const StatusSource& source,
                 const StatusFormat& format) {
  if (is_remote_session() || !invocation.cib_file.empty() || invocation.has("check")) {
    return print_usage_error("--watch cannot be used with -f, --check or the REST API");
  }
  const bool is_screen = ::isatty(STDOUT_FILENO) == 1 && !invocation.has("json");
  const HeldSignals signals;
  std::string seen;
  std::string frame;
  std::string printed;
  for (bool is_current = false; !signals.take();) {
    const bool has_changed =
        await_status_change(invocation.socket, seen, kScreenTick, signals.fd());
    const Status responds = check_daemon_responds(invocation.socket);
    if (has_changed || !responds || !is_current) {
      const auto view = responds ? source() : responds.error();
      if (!view && view.error().code == Errc::permission_denied) {
        return print_error(view.error());
      }
      is_current = view.has_value();
      frame = watch_frame(invocation, view, format);
    }
    if (std::string output = is_screen ? screen_of(frame) : frame; output != printed) {
      printed = std::move(output);
      std::fwrite(printed.data(), 1, printed.size(), stdout);  // A closed pipe ends the loop.
      std::fflush(stdout);
    }
    pollfd signal{.fd = signals.fd(), .events = POLLIN, .revents = 0};
    ::poll(&signal, 1, has_changed ? kRedrawPauseMs : 0);
  }
  return kDone;
}

}  // namespace mainstay::cli
