// SPDX-License-Identifier: Apache-2.0
#include "core/node/cib_writer.h"

#include <utility>

#include "core/base/log.h"
#include "core/cib_store/record_files.h"

namespace mainstay::node {

CibWriter::CibWriter(os::System system, Place place, Stored stored)
    : loop_(system.loop),
      place_(std::move(place)),
      stored_(std::move(stored)),
      program_(system.processes.make_runner()) {}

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

void CibWriter::store_records(std::string bytes, os::ProgramRunner::Printed done) {
  records_ = Job{std::move(bytes), cib_store::kRecordsKind, std::move(done)};
  next();
}

void CibWriter::next() {
  if (program_->running()) {
    return;
  }
  if (records_) {
    run(*std::exchange(records_, std::nullopt), place_.timeout);
  } else if (!asides_.empty()) {
    Job job = std::move(asides_.front());
    asides_.pop_front();
    run(std::move(job), place_.timeout);
  } else if (generation_) {
    run(*std::exchange(generation_, std::nullopt), place_.timeout);
  }
}

void CibWriter::run(Job job, Duration timeout) {
  constexpr int kAfterStandardOnes = 3;
  previous_start_ = std::exchange(last_start_, loop_.steady());
  ProcessRequest request{.arguments = {place_.program, place_.directory, job.kind},
                         .fds = {{place_.lock, kAfterStandardOnes}},
                         .input = job.text,
                         .timeout = timeout};
  program_->run_for_output(
      std::move(request), [this, job = std::move(job), timeout](const Result<std::string>& output) {
        if (!output && output.error().code == Errc::timed_out) {
          log(LogLevel::warning, "store_timed_out",
              "writing the configuration to disk timed out; retrying",
              {{"timeout_ms", std::to_string(timeout.count())}});
          run(job, 2 * timeout);
          return;
        }
        next();
        if (output) {
          job.done(output->substr(0, output->find('\n')));
        } else {
          job.done(within("cannot write the CIB to " + place_.directory, output.error()));
        }
      });
}

}  // namespace mainstay::node
