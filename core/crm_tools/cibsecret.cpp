// SPDX-License-Identifier: Apache-2.0
// cibsecret: parameters of resources whose values are in files of the hosts.
#include <array>
#include <string>

#include "core/base/format.h"
#include "core/cib_edit/attributes.h"
#include "core/client/invocation.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/secrets.h"

namespace mainstay::cli::crm {
namespace {

struct Secret {
  std::string resource;
  std::string parameter;
  std::string value;      ///< of `set`
  bool in_files = false;  ///< the configuration is left alone
};

cib_edit::AttributePlace place_of(const Secret& secret) {
  return {cib_edit::AttributePlace::Section::parameters, secret.resource, ""};
}

/// The value in the configuration; empty if there is none.
Result<std::string> configured(const Run& run, const Secret& secret) {
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return snapshot.error();
  }
  const auto found = cib_edit::attributes_at(snapshot->cib, place_of(secret), secret.parameter);
  return found.empty() ? std::string() : found.front().second;
}

int configure(Run& run, const Secret& secret, const std::string& value) {
  const auto snapshot = run.cib().load();
  const auto build = [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, place_of(secret), {{secret.parameter, value}});
  };
  return snapshot ? run.perform(*snapshot, build) : run.print_error(snapshot.error());
}

int write(const Secret& secret, const std::string& value) {
  return execute(write_secret(secret.resource, secret.parameter, value)) == kDone ? kOk : kError;
}

int set(Run& run, const Secret& secret) {
  if (secret.value.empty()) {
    return run.print_error(kUsage, "'set' requires a value");
  }
  const int written = write(secret, secret.value);
  return written != kOk || secret.in_files ? written : configure(run, secret, kSecretMark);
}

int get(Run& run, const Secret& secret) {
  const auto value = read_secret(secret.resource, secret.parameter);
  if (value) {
    run.print(*value + "\n");
  }
  return value ? kOk : run.print_error(value.error());
}

int check(Run& run, const Secret& secret) {
  const auto value = read_secret(secret.resource, secret.parameter);
  return value ? kOk : run.print_error(value.error());
}

int stash(Run& run, const Secret& secret) {
  const auto value = configured(run, secret);
  if (!value) {
    return run.print_error(value.error());
  }
  if (value->empty() || *value == kSecretMark) {
    return run.print_error(kError, formatted("nothing to stash for resource {} parameter {}",
                                             secret.resource, secret.parameter));
  }
  const int written = write(secret, *value);
  return written == kOk ? configure(run, secret, kSecretMark) : written;
}

int unstash(Run& run, const Secret& secret) {
  const auto value = read_secret(secret.resource, secret.parameter);
  if (!value) {
    return run.print_error(value.error());
  }
  const int done = configure(run, secret, *value);
  return done == kOk ? write(secret, "") : done;
}

int remove(Run& run, const Secret& secret) {
  const int done = secret.in_files ? kOk : configure(run, secret, "");
  return done == kOk ? write(secret, "") : done;
}

int sync(Run& run, const Secret& /*secret*/) {
  for (const auto& [resource, parameter] : known_secrets()) {
    const auto value = read_secret(resource, parameter);
    if (!value) {
      return run.print_error(value.error());
    }
    if (const int written = write({resource, parameter, "", false}, *value); written != kOk) {
      return written;
    }
  }
  return kOk;
}

struct SecretVerb {
  const char* name;
  int (*run)(Run&, const Secret&);
  bool is_of_all = false;
};

constexpr auto kVerbs = std::to_array<SecretVerb>({{"set", set},
                                                   {"get", get},
                                                   {"check", check},
                                                   {"stash", stash},
                                                   {"unstash", unstash},
                                                   {"delete", remove},
                                                   {"sync", sync, true}});

}  // namespace

int cibsecret(int argc, char** argv) {
  Run run("cibsecret");
  Secret secret;
  Strings args;
  run.grammar().add_flag("-C", secret.in_files, "Change only the secret files, not the CIB");
  run.grammar().add_words(args,
                          "set|get|check|stash|unstash|delete RESOURCE PARAMETER [VALUE], or sync");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  args.resize(4);
  secret.resource = args[1];
  secret.parameter = args[2];
  secret.value = args[3];
  const bool is_path = (secret.resource + secret.parameter).find('/') != std::string::npos;
  for (const SecretVerb& verb : kVerbs) {
    if (args[0] == verb.name && !is_path && (verb.is_of_all || !secret.parameter.empty())) {
      return verb.run(run, secret);
    }
  }
  return run.print_error(kUsage,
                         "invalid arguments. Use: set|get|check|stash|unstash|delete RESOURCE "
                         "PARAMETER [VALUE], or sync");
}

}  // namespace mainstay::cli::crm
