// SPDX-License-Identifier: Apache-2.0
// `mainstay resource secret`: a parameter's value that is in files of the nodes instead of the
// configuration. It is read from stdin, since others see the words of a command.
#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/client/hidden_input.h"
#include "core/client/invocation.h"
#include "core/commands/commands.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/secrets.h"

namespace mainstay::cli {
namespace {

int keep_secret(const Invocation& invocation) {
  if (invocation.args.size() != 2) {
    return print_usage_error(
        "'resource secret' requires a resource ID and a parameter name, and reads the value from "
        "standard input");
  }
  if (invocation.cib().is_file()) {
    return print_error(fail(Errc::unsupported,
                            "cannot store a secret with -f: secrets are stored on the cluster "
                            "nodes, not in a CIB file"));
  }
  const std::string& id = invocation.args[0];
  const std::string& name = invocation.args[1];
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  if (!cib_edit::find_resource(snapshot->cib, id) || name.contains('/')) {
    return print_error(fail(Errc::not_found, "cannot store the secret: there is no resource '" +
                                                 id + "' with a parameter '" + name + "'"));
  }
  const std::string value = read_hidden(name);
  if (value.empty()) {
    return print_error(fail(Errc::invalid_input, "cannot store the secret: no value for '" + name +
                                                     "' was read from standard input"));
  }
  if (const int failed = execute(write_secret(id, name, value)); failed != kDone) {
    return failed;
  }
  Invocation update = invocation;
  update.args = {id, name + "=" + kSecretMark};
  update.force = true;  // its agent could not judge this value
  return run_command({"resource", "update"}, update);
}

constexpr auto kResourceSecretCommands = command_table({
    with_heading("Attributes and operations",
                 {.names = "secret",
                  .text = "Store the value of a parameter on the nodes instead of in the CIB\n"
                          "The value is read from standard input and written to a file on every "
                          "node. The CIB contains only the placeholder lrm://.",
                  .args = "ID PARAMETER",
                  .example = "mainstay resource secret ipmi-node1 password",
                  .run = keep_secret}),
});

}  // namespace

CommandList resource_secret_commands() {
  return kResourceSecretCommands;
}

}  // namespace mainstay::cli
