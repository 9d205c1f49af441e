// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/external_edit.h"

#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/cib/stored_level.h"
#include "core/cib_store/cib_store.h"
#include "core/cib_store/files.h"

namespace mainstay::cib_store {
namespace {

using Outcome = Reconciled::Outcome;

std::optional<cib::Version> newest_checkpoint(Files& files, const std::string& directory) {
  for (const Generation& past : past_generations(files, directory).value_or({})) {
    if (const Result<Loaded> loaded = load_generation(files, past.path)) {
      return loaded->document.version();
    }
  }
  return std::nullopt;
}

cib::Version without_updates(cib::Version version) {
  version.num_updates = 0;
  return version;
}

Result<cib::Document> edit_in(Files& files, const std::string& directory, const std::string& text,
                              const std::optional<Loaded>& last) {
  const bool is_released = last && is_absent(files, directory + "/" + kSignature);
  if (text.contains(kDigestStart) && !is_released) {
    return fail(Errc::corrupt, formatted("its digest does not match, and {} exists", kSignature));
  }
  Result<cib::Document> edit = cib::Document::parse(text, kNewest);
  if (edit && last &&
      without_updates(edit->version()) < without_updates(last->document.version())) {
    return fail(Errc::conflict, formatted("its version {} is older than {}", edit->version().text(),
                                          last->document.version().text()));
  }
  return edit;
}

std::string stored_text(const Loaded& loaded) {
  const std::string text = cib::with_level(loaded.document.configuration_text(), loaded.level);
  return with_digest(cib::with_accepted(cib::with_lineage(text, loaded.lineage), loaded.accepted));
}

Status store_copy(Files& files, const std::string& directory, const std::string& stored) {
  write_copy(files, directory, stored);
  return files.sync_directory(directory);
}

Status replace_newest(Files& files, const std::string& directory, const Loaded& loaded) {
  const std::string stored = stored_text(loaded);
  const Status written = files.replace(directory + "/" + kNewest, stored, kMode);
  return written ? store_copy(files, directory, stored) : written;
}

/// The edit inherits the note on the last accepted configuration. It therefore takes precedence
/// over the same configuration on other nodes, but never over changes that this node has missed.
Status adopt(Files& files, const std::string& directory, cib::Document edit,
             const std::optional<Loaded>& last) {
  if (!last) {
    return replace_newest(files, directory, {std::move(edit), {}, {}});
  }
  if (edit.digest() == last->document.digest()) {
    return replace_newest(files, directory, *last);
  }
  if (const cib::Version version = without_updates(edit.version());
      version == without_updates(last->document.version())) {
    edit.set_version({version.admin_epoch, version.epoch + 1, 0});
  }
  const Result<std::string> checkpoint = next_generation_path(files, directory);
  if (Status kept =
          checkpoint ? files.replace(*checkpoint, stored_text(*last), kMode) : checkpoint.error();
      !kept) {
    return kept;
  }
  // As a descendant, it also wins against the same configuration on a node that stopped later.
  cib::Lineage lineage = last->lineage;
  if (!lineage.empty()) {
    cib::add_branch(lineage,
                    parse_number<std::uint64_t>(edit.digest().substr(0, 16), 16).value_or(0));
  }

  return replace_newest(files, directory,
                        {std::move(edit), last->accepted, {}, std::move(lineage), last->level});
}

}  // namespace

Result<Reconciled> reconcile_external_edit(Files& files, const std::string& directory) {
  const Result<std::string> text = files.read(directory + "/" + kNewest, cib::Document::kMaxBytes);
  if (!text) {
    return Reconciled{};
  }
  if (has_valid_digest(*text)) {
    // An earlier release or a restored backup has no copy. A good one must survive a full disk.
    if (files.read(directory + "/" + kCopy, cib::Document::kMaxBytes).value_or("") != *text ||
        !files.exists(directory + "/" + kSignature)) {
      static_cast<void>(store_copy(files, directory, *text));  // The next write reports a bad disk.
    }
    return Reconciled{};
  }
  const std::optional<cib::Version> checkpoint = newest_checkpoint(files, directory);
  const std::optional<Loaded> last = load_copy(files, directory, checkpoint);
  Result<cib::Document> edit = edit_in(files, directory, *text, last);
  if (edit) {
    // Without the copy, the newest checkpoint is the configuration before the overwritten one.
    const cib::Version version = without_updates(edit->version());
    if (!last && version < checkpoint) {
      return Reconciled{};
    }
    const Outcome outcome =
        !last && version == checkpoint ? Outcome::adopted_in_doubt : Outcome::adopted;
    const Status adopted = adopt(files, directory, std::move(*edit), last);
    return adopted ? Result<Reconciled>(Reconciled{outcome}) : adopted.error();
  }
  if (!last) {
    return Reconciled{};
  }
  const Result<std::string> saved = keep_aside(files, directory, *text);
  if (!saved) {
    return saved.error();
  }
  const Status restored = replace_newest(files, directory, *last);
  return restored ? Result<Reconciled>(Reconciled{Outcome::rejected, edit.error().context, *saved})
                  : restored.error();
}

}  // namespace mainstay::cib_store
