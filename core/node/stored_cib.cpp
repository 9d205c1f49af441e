// SPDX-License-Identifier: Apache-2.0
#include "core/node/stored_cib.h"

#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/cib_store/external_edit.h"
#include "core/cib_store/record_files.h"

namespace mainstay::node {
namespace {

/// A cluster node gets the configuration from the other nodes.
StoredCib without_configuration(Files& files, const std::string& directory, const Error& why) {
  const Result<std::string> copy = cib_store::copy_damaged(files, directory);
  std::string notice =
      "the stored configuration was damaged, so this node obtains it from the cluster. " +
      (copy ? "The damaged files are in " + *copy
            : "The damaged files could not be saved: " + copy.error().context);
  log(LogLevel::error, "daemon_notice", notice, {{"reason", why.context}});
  return {{.document = {}, .accepted = {}, .notices = {std::move(notice)}}, true};
}

Result<StoredCib> open_configuration(Files& files, const std::string& directory, bool has_cluster) {
  const Status durable = cib_store::complete_write(files, directory);
  const auto edit = cib_store::reconcile_external_edit(files, directory);
  auto loaded = cib_store::load_newest(files, directory);
  if (!loaded && has_cluster && loaded.error().code == Errc::corrupt) {
    return without_configuration(files, directory, loaded.error());
  }
  if (!loaded) {
    return within("cannot load the CIB", loaded.error());
  }
  if (!edit || !durable) {  // A full or read-only disk must not keep the node out of the cluster.
    loaded->notices.push_back((edit ? durable.error() : edit.error()).context);
  } else if (edit->outcome == cib_store::Reconciled::Outcome::adopted) {
    log(LogLevel::notice, "cib_file_adopted", "using a cib.xml that another program has written",
        {{"version", loaded->document.version().text()}});
  } else if (edit->outcome == cib_store::Reconciled::Outcome::adopted_in_doubt) {
    loaded->notices.push_back(
        formatted("cib.xml was replaced by version {}, which may lack the last change. Check "
                  "'mainstay config'",
                  loaded->document.version().text()));
  } else if (edit->outcome == cib_store::Reconciled::Outcome::rejected) {
    loaded->notices.push_back(formatted(
        "cib.xml was edited or damaged, and is not used: {}. It was saved as {}. The last "
        "stored configuration is in use",
        edit->reason, edit->saved));
  }
  for (const std::string& notice : loaded->notices) {
    log(LogLevel::error, "daemon_notice", notice);
  }
  return StoredCib{std::move(*loaded)};
}

}  // namespace

Result<StoredCib> open_store(Files& files, const std::string& directory, bool has_cluster) {
  Result<StoredCib> stored = open_configuration(files, directory, has_cluster);
  if (Result<std::string> records = cib_store::read_records(files, directory); !records) {
    log(LogLevel::error, "records_damaged",
        "cannot read the records of resources; this node obtains them from the cluster",
        {{"reason", records.error().context}});
  } else if (stored) {
    stored->records = std::move(*records);
  }
  return stored;
}

}  // namespace mainstay::node
