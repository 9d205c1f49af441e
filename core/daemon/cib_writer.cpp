// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/cib_writer.h"

#include <utility>

namespace mainstay::daemon {

CibWriter::CibWriter(boost::asio::io_context& io, Place place, Stored stored)
    : place_(std::move(place)), stored_(std::move(stored)), program_(io) {}

void CibWriter::store(Write write) {
  const auto done = [this, version = write.version](const Result<std::string>& answer) {
    stored_(version, answer ? std::nullopt : std::optional(answer.error()));
  };
  generation_ = Job{std::move(write.text), std::to_string(kGenerationsKept), done};
  next();
}

void CibWriter::keep_aside(std::string text, Kept kept) {
  if (asides_.size() >= kMaxAsides) {
    kept(fail(Errc::limit_exceeded, "the disk has not finished writing " +
                                        std::to_string(kMaxAsides) +
                                        " earlier configuration backups. Check the disk"));
    return;
  }
  asides_.push_back({std::move(text), "aside", std::move(kept)});
  next();
}

void CibWriter::next() {
  if (program_.running()) {
    return;
  }
  if (!asides_.empty()) {
    const Job job = std::move(asides_.front());
    asides_.pop_front();
    run(job);
  } else if (generation_) {
    run(*std::exchange(generation_, std::nullopt));
  }
}

void CibWriter::run(const Job& job) {
  constexpr int kAfterStandardOnes = 3;
  program_.run_for_output(
      {.arguments = {place_.program, place_.directory, job.kind},
       .fds = {{place_.lock.get(), kAfterStandardOnes}},
       .input = job.text},
      [this, done = job.done](const Result<std::string>& output) {
        next();
        if (output) {
          done(output->substr(0, output->find('\n')));
        } else {
          done(within("cannot write the CIB to " + place_.directory, output.error()));
        }
      });
}

}  // namespace mainstay::daemon
