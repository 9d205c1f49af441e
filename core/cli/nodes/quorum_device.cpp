// SPDX-License-Identifier: Apache-2.0
#include "core/cli/nodes/quorum_device.h"

#include "core/base/format.h"
#include "core/base/shell_quote.h"

namespace mainstay::cli {
namespace {

/// Ends with why, unless the program is there.
std::string needs(const std::string& program, const std::string& package) {
  return formatted(
      "command -v {} >/dev/null || {{ echo 'the package {} is not installed' >&2; exit 1; }}; ",
      program, package);
}

/// Its own database of certificates, begun with the server's.
std::string begin_database() {
  return needs("corosync-qdevice-net-certutil", "corosync-qdevice") +
         formatted(
             "cd /etc/corosync/qdevice/net && rm -rf nssdb && base64 -d {} >qnetd-cacert.crt && "
             "corosync-qdevice-net-certutil -i -c qnetd-cacert.crt >/dev/null",
             kQdeviceServerFile);
}

HostStep step(const Words& hosts, const char* verb, const std::string& failure) {
  return {
      .announced = {}, .hosts = hosts, .action = HostOrder{verb}, .done = "", .failure = failure};
}

}  // namespace

Script prepare_quorum_server() {
  return needs("corosync-qnetd-certutil", "corosync-qnetd") +
         // Debian runs it as a user of its own, and leaves it to who makes the files to let that
         // read.
         "cd /etc/corosync/qnetd && { test -e nssdb/cert9.db || { said=$(corosync-qnetd-certutil "
         "-i "
         "2>&1) || { echo \"$said\" >&2; exit 1; }; user=$(systemctl show -P User corosync-qnetd); "
         "chgrp \"${user:-root}\" nssdb nssdb/cert9.db nssdb/key4.db; }; }";
}

Script destroy_quorum_server() {
  return "systemctl disable --now --quiet corosync-qnetd && rm -rf /etc/corosync/qnetd/nssdb";
}

Script serve_quorum() {
  return prepare_quorum_server() +
         "; systemctl enable --now --quiet corosync-qnetd && "
         "base64 -w0 /etc/corosync/qnetd/nssdb/qnetd-cacert.crt";
}

Result<std::string> base64_output(const std::string& host, std::string output) {
  output.erase(output.find_last_not_of('\n') + 1);
  const bool is_base64 =
      !output.empty() && output.size() % 4 == 0 &&
      output.find_first_not_of(
          "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") == std::string::npos;
  if (!is_base64) {
    return fail(Errc::invalid_input,
                formatted("cannot read the certificate from {}: the output is not base64. Make "
                          "sure that root's shell startup files print nothing there",
                          host));
  }
  return output;
}

Script sign_certificate(const std::string& cluster, const std::string& request) {
  return formatted(
      "file=$(mktemp) && printf %s {} | base64 -d >\"$file\" && "
      "corosync-qnetd-certutil -s -c \"$file\" -n {} >/dev/null && "
      "base64 -w0 /etc/corosync/qnetd/nssdb/cluster-{}.crt; status=$?; rm -f \"$file\"; "
      "exit $status",
      shell_quote(request), shell_quote(cluster), shell_quote(cluster));
}

std::vector<HostFile> device_files(const std::string& server, const std::string& key) {
  std::vector<HostFile> files = {
      {"certificate of the quorum device", kQdeviceServerFile, 0600, server + "\n"}};
  if (!key.empty()) {
    files.push_back({"key for the quorum device", kQdeviceKeyFile, 0600, key + "\n"});
  }
  return files;
}

Script show_device_files() {
  return formatted("cat {} {}", kQdeviceServerFile, kQdeviceKeyFile);
}

Script request_certificate(const std::string& cluster) {
  return begin_database() + formatted(
                                " && corosync-qdevice-net-certutil -r -n {} >/dev/null && "
                                "base64 -w0 nssdb/qdevice-net-node.crq",
                                shell_quote(cluster));
}

Script take_certificate(const std::string& cluster, const std::string& certificate) {
  return formatted(
      "cd /etc/corosync/qdevice/net && printf %s {} | base64 -d >nssdb/cluster-{}.crt && "
      "corosync-qdevice-net-certutil -M -c nssdb/cluster-{}.crt >/dev/null && "
      "base64 -w0 nssdb/qdevice-net-node.p12",
      shell_quote(certificate), shell_quote(cluster), shell_quote(cluster));
}

Script use_device_files() {
  return begin_database() +
         formatted(
             " && (umask 077; base64 -d {} >nssdb/qdevice-net-node.p12) && "
             "corosync-qdevice-net-certutil -m -c nssdb/qdevice-net-node.p12 >/dev/null",
             kQdeviceKeyFile);
}

Procedure start_device(const Words& hosts) {
  return {step(hosts, "qdevice-start", "unable to start corosync-qdevice")};
}

Procedure restart_device(const Words& hosts) {
  return {step(hosts, "qdevice-restart", "unable to restart corosync-qdevice")};
}

Procedure stop_device(const Words& hosts) {
  return {step(hosts, "qdevice-stop", "unable to stop corosync-qdevice")};
}

}  // namespace mainstay::cli
