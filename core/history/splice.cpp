// SPDX-License-Identifier: Apache-2.0
#include "core/history/splice.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

namespace mainstay::history {
namespace {

/// The facts of one node from a checkpoint on, without a missing line.
struct Recording {
  std::vector<Fact> facts;
  bool is_live = false;

  std::size_t index_at(WallTime time) const {
    return static_cast<std::size_t>(std::ranges::lower_bound(facts, time, {}, &Fact::at) -
                                    facts.begin());
  }
};

/// The part of a recording from `from` until before `to`, and the indexes of its facts.
struct Piece {
  const Recording* recording = nullptr;
  WallTime from;
  WallTime to;
  bool has_quorum = false;
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Returns whether the last recording has not ended.
bool add_recordings(const std::string& host, const std::vector<report::JournalLine>& lines,
                    std::vector<Recording>& recordings) {
  bool is_open = false;
  std::uint64_t expected = 0;
  for (const report::JournalLine& line : lines) {
    if (line.entry.event != "history") {
      continue;
    }
    const std::uint64_t number = report::logged_number(report::field_of(line.entry.fields, "line"));
    is_open = std::exchange(expected, number + 1) == number && is_open;
    for (Fact& fact : facts_in(line.entry.fields)) {
      if (is_open) {
        fact.at = std::max(fact.at, recordings.back().facts.back().at);
      } else if (fact.kind == Kind::checkpoint) {
        recordings.emplace_back();
      } else {
        continue;
      }
      is_open = fact.kind != Kind::end;
      fact.host = host;
      recordings.back().facts.push_back(std::move(fact));
    }
  }
  return is_open;
}

/// A node that lost quorum and was never overruled has recorded the truth, so only the time after
/// the last loss of quorum has a lower rank.
std::vector<Piece> ranked_pieces(const std::vector<Recording>& recordings) {
  std::vector<Piece> pieces;
  for (const Recording& each : recordings) {
    const WallTime end = each.is_live ? WallTime::max() : each.facts.back().at + Duration{1};
    WallTime quorum_lost = end;
    for (const Fact& fact : each.facts) {
      if (fact.kind == Kind::quorum || fact.kind == Kind::checkpoint) {
        quorum_lost = fact.state == State::up ? end : std::min(quorum_lost, fact.at);
      }
    }
    pieces.push_back({&each, each.facts.front().at, quorum_lost, true});
    pieces.push_back({&each, quorum_lost, end, false});
  }
  std::ranges::stable_sort(pieces, [](const Piece& a, const Piece& b) {
    return std::tie(b.has_quorum, b.to, a.from) < std::tie(a.has_quorum, a.to, b.from);
  });
  return pieces;
}

/// Each piece gets the time that no piece of a higher rank covers.
std::map<WallTime, Piece> without_overlaps(const std::vector<Piece>& ranked) {
  std::map<WallTime, Piece> chosen;  // by `to`
  for (const Piece& piece : ranked) {
    for (WallTime from = piece.from; from < piece.to;) {
      const auto next = chosen.upper_bound(from);
      const bool is_last = next == chosen.end();
      const WallTime to = is_last ? piece.to : std::min(piece.to, next->second.from);
      if (from < to) {
        chosen[to] = {piece.recording,
                      from,
                      to,
                      piece.has_quorum,
                      piece.recording->index_at(from),
                      piece.recording->index_at(to)};
      }
      from = is_last ? piece.to : next->second.to;
    }
  }
  return chosen;
}

/// Whether all members record this fact at the same position.
bool is_shared(const Fact& fact) {
  return fact.kind > Kind::end && fact.kind != Kind::service && fact.kind != Kind::node;
}

/// Whether another node has also recorded the last fact of `earlier`. A gap between their times is
/// then only the difference of their clocks.
bool is_continued_by(const Recording& earlier, const Recording& later) {
  const auto last = std::find_if(earlier.facts.rbegin(), earlier.facts.rend(), is_shared);
  return last != earlier.facts.rend() && std::ranges::any_of(later.facts, [&](const Fact& fact) {
           return fact.position == last->position && fact.kind == last->kind &&
                  fact.subject == last->subject && fact.host != last->host &&
                  std::chrono::abs(fact.at - last->at) < report::kMaxClockSkew;
         });
}

/// Moves the boundary to a fact that both nodes have recorded, so that the difference of their
/// clocks neither drops nor repeats a fact. The best one is the first moment of an idle cluster.
void align(Piece& earlier, Piece& later) {
  const std::vector<Fact>& ours = earlier.recording->facts;
  const std::vector<Fact>& theirs = later.recording->facts;
  std::map<std::tuple<std::uint64_t, Kind, std::string_view>, std::size_t> known;
  for (std::size_t i =
           std::max(earlier.begin, earlier.recording->index_at(later.from - report::kMaxClockSkew));
       i < ours.size(); ++i) {
    if (is_shared(ours[i])) {
      known[{ours[i].position, ours[i].kind, ours[i].subject}] = i;
    }
  }
  for (std::size_t i = 0; i < later.end; ++i) {
    const auto same = known.find({theirs[i].position, theirs[i].kind, theirs[i].subject});
    if (same != known.end() &&
        std::chrono::abs(ours[same->second].at - theirs[i].at) < report::kMaxClockSkew) {
      earlier.end = same->second + 1;
      later.begin = i + 1;
      later.from = theirs[i].at;
      if (theirs[i].kind == Kind::idle) {
        return;
      }
    }
  }
}

/// Begins with a checkpoint of the state that the facts before the piece have led to.
void append_piece(const Piece& piece, std::vector<Fact>& all) {
  const std::vector<Fact>& facts = piece.recording->facts;
  const auto append = [&all](Fact fact) {
    fact.at = all.empty() ? fact.at : std::max(fact.at, all.back().at);
    all.push_back(std::move(fact));
  };
  std::map<std::pair<Kind, std::string_view>, const Fact*> latest;
  for (std::size_t i = 0; i < piece.begin; ++i) {
    const Fact& fact = facts[i];
    if (fact.is_about_service() || (fact.is_about_node() && fact.state != State::unknown)) {
      latest[{fact.is_about_node() ? Kind::node : Kind::service, fact.subject}] = &fact;
    }
  }
  append({.kind = Kind::checkpoint, .at = piece.from});
  for (const auto& [key, fact] : latest) {
    append({.kind = key.first,
            .subject = fact->subject,
            .state = fact->state,
            .on = fact->on,
            .top = fact->top,
            .stack = fact->stack,
            .at = piece.from});
  }
  for (std::size_t i = piece.begin; i < piece.end; ++i) {
    if (facts[i].kind != Kind::end) {
      append(facts[i]);
    }
  }
}

}  // namespace

std::vector<Fact> splice(const report::JournalLines& journals, const Strings& live, WallTime now) {
  std::vector<Recording> recordings;
  for (const auto& [host, lines] : journals) {
    if (add_recordings(host, lines, recordings) && std::ranges::contains(live, host)) {
      Recording& last = recordings.back();
      last.is_live = now < last.facts.back().at + kHeartbeatInterval + report::kMaxClockSkew;
    }
  }
  std::map<WallTime, Piece> pieces = without_overlaps(ranked_pieces(recordings));
  std::vector<Fact> all;
  for (auto next = pieces.begin(); next != pieces.end();) {
    Piece& piece = (next++)->second;
    const bool continues =
        next != pieces.end() && (next->second.from == piece.to ||
                                 is_continued_by(*piece.recording, *next->second.recording));
    if (continues && next->second.begin == 0) {
      align(piece, next->second);
    }
    append_piece(piece, all);
    if (!continues && piece.to != WallTime::max()) {
      all.push_back({.kind = Kind::end, .at = all.back().at});
    }
  }
  return all;
}

}  // namespace mainstay::history
