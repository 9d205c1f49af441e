#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Everything that `mainstay` does to a host as root: orders.sh VERB [ARGUMENT]...
# The text is compiled into `mainstay`, and travels with each order over ssh. verbs.cpp checks the arguments.

BOOT_ID=/proc/sys/kernel/random/boot_id
PACEMAKER_CIB=/var/lib/pacemaker/cib/cib.xml
PROCEDURE_LOCK=/run/mainstay-procedure.lock
PROCEDURE_RECORD=/var/lib/mainstay/unfinished-command
QDEVICE=/etc/corosync/qdevice/net
RECOVERY_SITES=/var/lib/mainstay/disaster-recovery
REMOTE_SECRET=/etc/pacemaker/authkey
# The checksum of a secret that mainstay wrote. debian/mainstay.postrm reads it too.
OWN_SECRET=/var/lib/mainstay/authkey.sha256
REMOTE_KEY=/etc/mainstay/remote.key
# verbs.cpp sets SBD_SETTINGS and LIST_PACKAGES from core/base/distributions.h.
SBD_FILE=${SBD_SETTINGS%% *}
for file in $SBD_SETTINGS; do
  [ ! -e "$file" ] || SBD_FILE=$file
done

fail() {
  echo "$1" >&2
  exit 1
}
# The host belongs to another node or cluster.
taken() {
  echo "$1" >&2
  exit 3
}
# require PROGRAM PACKAGE
require() { command -v "$1" >/dev/null || fail "the package $2 is not installed. Install it and run the command again"; }
is_active() { systemctl is-active --quiet "$@"; }
yes_or_no() { if "$@" >/dev/null 2>&1; then echo YES; else echo ' NO'; fi; }

# replace_durably NEW PATH: a power cut leaves the old file or the new one.
replace_durably() { sync "$1" && mv -f "$1" "$2" && sync "$(dirname "$2")"; }

# remove_durably PATH...
remove_durably() {
  rm -rf "$@" && dirname "$@" | sort -u | while read -r parent; do
    [ ! -d "$parent" ] || sync "$parent" || exit
  done
}

# sync_parents DIRECTORY: makes a new directory durable, with the new ones above it.
sync_parents() { [ "$1" = / ] || { sync "$(dirname "$1")" && sync_parents "$(dirname "$1")"; }; }

# for_services VERB: the cluster's daemons, with the quorum device's if there is one.
for_services() {
  if grep -qsE '^[[:space:]]*device[[:space:]:]*[{]' /etc/corosync/corosync.conf; then
    systemctl "$1" corosync mainstayd corosync-qdevice
  else
    systemctl "$1" corosync mainstayd
  fi
}

# A unit that was left running in maintenance mode still has the drop-in of its agent.
release_units() {
  [ ! -e /etc/mainstay/guarded-units ] ||
    { rm -f /run/systemd/system/*.d/zzz-mainstay.conf && remove_durably /etc/mainstay/guarded-units && systemctl daemon-reload; }
}

# destroy [FILE]...
destroy() {
  systemctl stop mainstayd 2>/dev/null
  systemctl stop corosync 2>/dev/null
  systemctl disable corosync-qdevice 2>/dev/null
  [ ! -e "$REMOTE_KEY" ] || { systemctl disable --now mainstay-remoted 2>/dev/null; remove_durably "$REMOTE_KEY"; }
  release_units || return
  # corosync.conf is last, so that a node on which this fails still belongs to its cluster.
  remove_durably /var/lib/mainstay/cib/* /var/lib/corosync/ringid_* "$RECOVERY_SITES" &&
    remove_durably "$QDEVICE" /etc/corosync/corosync.conf "$@"
}

check_writable() {
  for directory in /etc/corosync /var/lib/corosync /var/lib/mainstay /var/lib/mainstay/cib; do
    [ ! -d "$directory" ] || [ -w "$directory" ] || fail "$directory is read-only. Make it writable and run the command again"
  done
}

# One running corosync notifies all others. It refuses while hosts join or leave.
request_reload() {
  tries=0
  until corosync-cfgtool -R >/dev/null; do
    tries=$((tries + 1))
    [ $tries -lt 15 ] || return 1
    sleep 1
  done
}

# corosync up to 3.1.10 derives knet's ping timers from the token timeout that applied before the reload. With a shorter token, a
# node would be lost before its traffic moves to another link. The second reload derives the timers from the new timeout.
reload_corosync() { ! is_active corosync || { request_reload && request_reload; }; }

# A secret from Pacemaker or the administrator stays.
remove_own_secret() {
  ! sha256sum --check --status "$OWN_SECRET" 2>/dev/null || remove_durably "$REMOTE_SECRET" || return
  remove_durably "$OWN_SECRET"
}

# publish TEMPORARY PATH [exclusive]: unlike a rename, a link fails if another command was first.
publish() {
  previous=$(digest_of "$2")
  if [ -z "$3" ] || { [ -e "$2" ] && [ ! -s "$2" ]; }; then
    mv -f "$1" "$2" || return
  elif ! ln "$1" "$2" && ! cmp -s "$1" "$2"; then
    [ ! -e "$2" ] || taken "$2 already has another key"
    return 1
  fi
  if [ "$2" = "$REMOTE_SECRET" ] && [ "$(digest_of "$2")" != "$previous" ] && [ -d "${OWN_SECRET%/*}" ]; then
    sha256sum "$2" >"$OWN_SECRET.new" && replace_durably "$OWN_SECRET.new" "$OWN_SECRET"
  fi
}

# corosync refuses to start if the directory of a logfile is missing, and a corosync.conf from another distribution names one.
create_log_directories() {
  sed -nE '/\.\./d; s,^[[:space:]]*logfile[[:space:]]*:[[:space:]]*(/var/log/.+)/[^/]+$,\1,p' /etc/corosync/corosync.conf |
    while read -r logs; do
      [ -d "$logs" ] || install -d -m 755 "$logs" || exit
    done
}

# write_file PATH MODE SIZE [exclusive]: from stdin. A broken connection ends the input too, so the size is compared.
write_file() {
  directory=$(dirname "$1") is_new=
  [ -d "$directory" ] || is_new=yes
  # boothd runs as hacluster, and reads its key again when the file changes.
  case $1 in /etc/booth/*) [ -d /etc/booth ] || install -d /etc/booth ;; esac
  # Pacemaker reads the secret as hacluster, which matters after a rollback.
  case $1 in "$REMOTE_SECRET") [ -d "$directory" ] || install -d -m 750 -g haclient "$directory" ;; esac
  case $1:$2 in /etc/booth/*:0600 | "$REMOTE_SECRET":*) owner=hacluster:haclient ;; *) owner= ;; esac
  umask 077
  mkdir -p "$directory" && temporary=$(mktemp "$1.XXXXXX") || return 1
  trap 'rm -f "$temporary"' EXIT
  cat >"$temporary" && [ "$(wc -c <"$temporary")" -eq "$3" ] && chmod "$2" "$temporary" &&
    { [ -z "$owner" ] || chown "$owner" "$temporary"; } && sync "$temporary" && publish "$temporary" "$1" "$4" && sync "$directory" &&
    { [ -z "$is_new" ] || sync_parents "$directory"; } &&
    { [ "$1" != /etc/corosync/corosync.conf ] || create_log_directories; }
}

# check_no_procedure TOKEN: a running procedure holds the lock on the host where it was started. TOKEN identifies the caller's own.
check_no_procedure() {
  [ ! -e "$PROCEDURE_LOCK" ] || [ "$(cat "$PROCEDURE_LOCK")" = "$1" ] || flock --nonblock --shared "$PROCEDURE_LOCK" true ||
    fail "another command on this host is changing the cluster's nodes. Run this command when that one has ended"
}

# mainstayd saves a checkpoint when it first changes the stored configuration. Pacemaker rewrites its own file when it starts.
# shellcheck disable=SC3013 # dash and bash have -nt
is_unused() {
  [ -e "$PROCEDURE_RECORD" ] && written=$PROCEDURE_RECORD || written=/etc/corosync/corosync.conf
  ! is_active mainstayd pacemaker && ! ls /var/lib/mainstay/cib/cib-[0-9]*.xml >/dev/null 2>&1 &&
    ! [ "$PACEMAKER_CIB" -nt "$written" ]
}

# edit_known_hosts AWK-ARGUMENT...: awk reads the file twice. Readers always see a whole file.
edit_known_hosts() {
  cd /var/lib/mainstay || return 1
  [ -e known-hosts ] || return 0
  umask 077
  awk "$@" known-hosts known-hosts >known-hosts.new && replace_durably "$PWD/known-hosts.new" "$PWD/known-hosts"
}

# read_journal SINCE UNTIL OPTION...: an empty time is no limit.
read_journal() {
  since=$1 until=$2
  shift 2
  journalctl --no-pager "$@" ${since:+--since "$since"} ${until:+--until "$until"}
}

# recent_lines PATTERN SINCE UNTIL OPTION...: at most the newest 15 MiB (kMaxJournalBytes). Exits as journalctl did: sh has no
# pipefail, so descriptor 3 carries the status past the pipe. Without --all, invalid UTF-8 of an older release is "blob data".
recent_lines() {
  pattern=$1
  shift
  { code=$({
    {
      read_journal "$@" --all --priority=notice --output=short-unix
      echo $? >&3
    } | sed -n "/$pattern/p" | tail -c 15728640 >&4
  } 3>&1); } 4>&1
  return "$code"
}

# keep FILE COMMAND...: into the directory of a report.
keep() {
  file=$1
  shift
  "$@" 2>&1 | tail -n 200000 >"$directory/$file"
}

# report SINCE UNTIL: prints an archive.
report() {
  directory=$(mktemp -d) || return 1
  trap 'rm -rf "$directory"' EXIT
  keep journal.txt read_journal "$1" "$2" -o short-iso-precise -u mainstayd -u corosync -u 'mainstay*'
  keep status.txt mainstay status --full
  keep quorum.txt corosync-quorumtool -s
  keep links.txt corosync-cfgtool -s
  keep network.txt ip address
  keep disks.txt df -h
  keep host.txt sh -c 'date; uptime; uname -a; cat /etc/os-release'
  keep packages.txt sh -c "$LIST_PACKAGES"
  cp /etc/corosync/corosync.conf "$directory" 2>/dev/null
  tar -cjf - -C "$directory" .
}

# enable_sbd DEVICES NAME="VALUE"...: sbd with an unusable disk would keep the cluster from starting.
enable_sbd() {
  require sbd sbd
  for disk in $(echo "$1" | tr ';' ' '); do
    sbd -d "$disk" dump >/dev/null 2>&1 || fail "$disk is not an sbd device. Initialize it with 'mainstay stonith sbd device setup'"
  done
  shift
  names=$(printf '%s\n' "$@" | cut -d= -f1 | paste -sd'|')
  {
    { [ ! -e "$SBD_FILE" ] || grep -vE "^($names)=" "$SBD_FILE" || [ $? -eq 1 ]; } && printf '%s\n' "$@"
  } >"$SBD_FILE.new" && replace_durably "$SBD_FILE.new" "$SBD_FILE" && systemctl enable --quiet sbd
}

# Debian runs corosync-qnetd as a user of its own, which must be able to read the certificates.
prepare_qnetd() {
  require corosync-qnetd-certutil corosync-qnetd
  cd /etc/corosync/qnetd || return 1
  [ ! -e nssdb/cert9.db ] || return 0
  output=$(corosync-qnetd-certutil -i 2>&1) || fail "$output"
  user=$(systemctl show -P User corosync-qnetd)
  chgrp "${user:-root}" nssdb nssdb/cert9.db nssdb/key4.db
}

# sign_request CLUSTER REQUEST
sign_request() {
  request=$(mktemp) || return 1
  trap 'rm -f "$request"' EXIT
  printf %s "$2" | base64 -d >"$request" && corosync-qnetd-certutil -s -c "$request" -n "$1" >/dev/null &&
    base64 -w0 "/etc/corosync/qnetd/nssdb/cluster-$1.crt"
}

# A new certificate database that trusts the quorum server.
create_qdevice_database() {
  require corosync-qdevice-net-certutil corosync-qdevice
  cd "$QDEVICE" && rm -rf nssdb && base64 -d server.base64 >qnetd-cacert.crt &&
    corosync-qdevice-net-certutil -i -c qnetd-cacert.crt >/dev/null
}

# await_members COUNT SECONDS: exits with 3 if corosync runs, but has fewer members after that time.
await_members() {
  end=$(($(date +%s) + $2))
  until [ "$(corosync-cmapctl runtime.members. | grep -c '= joined$')" -ge "$1" ]; do
    is_active corosync || return 1
    [ "$(date +%s)" -lt $end ] || return 3
    sleep 0.2
  done
}

# stop_resource ID: prints the duration of the stop in milliseconds. The agent can report an error
# because the cluster has already restarted the resource, so a fail count also proves the stop.
stop_resource() {
  mainstay host stop-resource "$1" || mainstay resource failcount show "$1" | grep -q '^Failcounts'
}

# reboot_once BOOT-ID: does nothing if the host has rebooted since, or is shutting down.
# The delay lets the reply arrive.
reboot_once() {
  [ "$(cat "$BOOT_ID")" = "$1" ] || return 0
  systemd-run --quiet --collect --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot ||
    [ "$(systemctl is-system-running)" = stopping ]
}

resume_reboot() {
  mainstay cluster rolling-reboot --status >/dev/null || return
  is_active mainstay-rolling-reboot ||
    systemd-run --quiet --collect --unit=mainstay-rolling-reboot --description='mainstay rolling reboot' \
      mainstay cluster rolling-reboot --resume
}

# digest_of FILE: prints nothing if the file is missing or empty.
digest_of() { [ ! -s "$1" ] || sha256sum <"$1" | cut -d' ' -f1; }
has_remote_unit() { [ "$(systemctl show -P LoadState mainstay-remoted)" != not-found ]; }

# Prints nothing without a session. A host that has the cluster's secret has no key file with its name.
connected_as() { systemctl show -P StatusText mainstay-remoted | sed -n 's/^In the cluster as //p'; }

# check_remote NODE: with a new key, another node would fail its next connection and be fenced.
check_remote() {
  ! is_active mainstayd pacemaker || taken "the host is a running cluster node. Remove it from its cluster first"
  has_remote_unit || fail "the package mainstay-remote is not installed"
  if is_active mainstay-remoted; then
    node=$(connected_as)
    [ "${node:-$1}" = "$1" ] || taken "the host is connected with the key of another node, $node. Check the address, or remove that node first"
  elif is_active pacemaker_remote; then
    fail "Pacemaker Remote is running on the host. Run 'systemctl disable --now pacemaker_remote' there"
  fi
}

# destroy_remote NODE: a wrong address must not stop another node, and another client may have added the node again.
destroy_remote() {
  [ ! -s "$REMOTE_KEY" ] || [ "$(cut -d' ' -f3 "$REMOTE_KEY")" = "$1" ] ||
    taken "the host has the key of another node, so it was not changed"
  tries=0
  while is_active mainstay-remoted && [ -n "$(connected_as)" ]; do
    tries=$((tries + 1))
    [ $tries -lt 15 ] || taken "a cluster is still connected to the host as node $(connected_as), so the host was not changed"
    sleep 0.2
  done
  ! has_remote_unit || systemctl disable --now --quiet mainstay-remoted || return
  release_units && remove_durably "$REMOTE_KEY"
}

verb=$1
shift
# shellcheck disable=SC2016 # the quoted programs are awk's
case $verb in
  write-file) write_file "$@" ;;
  show-conf) [ ! -e /etc/corosync/corosync.conf ] || cat /etc/corosync/corosync.conf ;;
  resolve) getent ahosts -- "$1" | awk '!seen[$1]++ { print $1 }' ;;
  start | enable | disable) for_services "$verb" ;;
  await-start) timeout "$1" sh -c 'until mainstay node attribute >/dev/null 2>&1; do sleep 0.3; done' ;;
  start-alone) systemctl start mainstayd ;;
  start-for-good) systemctl enable --now mainstayd ;;
  stop-manager) systemctl stop mainstayd ;;
  stop-corosync) ! is_active corosync || systemctl stop corosync ;;
  destroy) destroy /etc/corosync/authkey && remove_own_secret ;;
  destroy-but-key) destroy ;;
  reload-corosync) reload_corosync ;;
  check-writable) check_writable ;;
  check-no-procedure) check_no_procedure "$1" ;;
  begin-procedure) printf %s "$1" | write_file "$PROCEDURE_RECORD" 0644 "$(printf %s "$1" | wc -c)" ;;
  end-procedure) remove_durably "$PROCEDURE_RECORD" ;;
  check-unused) is_unused && { [ ! -e "$PROCEDURE_RECORD" ] || cat "$PROCEDURE_RECORD"; } ;;
  check-stopped)
    ! is_active mainstayd corosync pacemaker ||
      fail "the cluster is running on this node. Run 'mainstay cluster stop --all' first"
    ;;
  forget-node)
    is_active mainstayd || exit 0
    "$(readlink -f "$(command -v mainstay)" | sed 's,bin/mainstay$,libexec/mainstay,')/crm/crm_node" --force --remove "$1"
    ;;
  keep-cib-aside) # the store gives such files numbers that grow
    rm -f /var/lib/mainstay/cib/cib-last.xml
    # The restored resources may have other data than those that wrote these records.
    remove_durably /var/lib/mainstay/cib/records /var/lib/mainstay/cib/records.copy || exit
    [ ! -e /var/lib/mainstay/cib/cib.xml ] || ln -f /var/lib/mainstay/cib/cib.xml "/var/lib/mainstay/cib/cib-aside-$(date +%s).xml"
    ;;
  status)
    full="" active=""
    [ "$1" != yes ] || full=--full
    [ "$2" != yes ] || active=--hide-inactive
    mainstay status ${full:+"$full"} ${active:+"$active"}
    ;;
  journal) recent_lines '^' "$1" "$2" -u mainstayd ;;
  audit) recent_lines ']: audit ' "$1" "$2" -u mainstayd -u 'mainstay-session@*' ;;
  report) report "$@" ;;

  await-members) await_members "$@" ;;
  inspect) require mainstay mainstay && mainstay host inspect "$@" ;;
  stop-resource) stop_resource "$1" ;;
  agent-command) mainstay host agent-command "$1" ;;
  boot-id) cat "$BOOT_ID" ;;
  reboot) reboot_once "$1" ;;
  resume-reboot) resume_reboot ;;

  secret-digest) digest_of "$REMOTE_SECRET" ;;
  await-secret) timeout 10 sh -c "until [ -s $REMOTE_SECRET ]; do sleep 0.1; done" ;;
  check-remote) check_remote "$1" ;;
  start-remote) systemctl enable --now --quiet mainstay-remoted ;;
  destroy-remote) destroy_remote "$1" ;;

  check-takeover)
    command -v mainstay >/dev/null || fail 'mainstay is not installed on this node'
    is_active corosync || fail 'corosync is not running on this node'
    ! is_active mainstayd || fail 'mainstayd is already running on this node'
    ;;
  show-managers) for manager in mainstayd pacemaker; do ! is_active $manager || echo $manager; done ;;
  show-pacemaker-cib) [ ! -e "$PACEMAKER_CIB" ] || cat "$PACEMAKER_CIB" ;;
  calm-pacemaker) # Pacemaker finishes its actions, and then leaves the resources running
    is_active pacemaker || exit 0
    /usr/sbin/crm_attribute -t crm_config -n maintenance-mode -v true && /usr/sbin/crm_resource --wait --timeout=120
    ;;
  stop-pacemaker) mkdir -p /var/lib/mainstay/cib && systemctl disable --now pacemaker ;;

  add-known-hosts) # entries whose names are already known are ignored
    export entries="$1"
    edit_known_hosts 'NR == FNR { known[$1] = 1; next } { print }
      END {
        count = split(ENVIRON["entries"], lines, "\n")
        for (i = 1; i <= count; i++) if (split(lines[i], fields) > 1 && !(fields[1] in known)) print lines[i]
      }'
    ;;
  accept-second-key) # the host with the first key also has the second one
    edit_known_hosts -v old="$1" -v new="$2" 'NR == FNR || $2 == new { next } { print } $2 == old { $2 = new; print }'
    ;;
  accept-only-key) # the host with this key has no other
    edit_known_hosts -v new="$1" 'NR == FNR { if ($2 == new) renewed[$1] = 1; next } $2 == new || !($1 in renewed)'
    ;;
  use-next-key) replace_durably /var/lib/mainstay-gate/next.pem /var/lib/mainstay-gate/host.pem && systemctl try-restart mainstay-gate ;;
  show-certificate) chown --no-dereference mainstay-gate /var/lib/mainstay-gate/browser.pem ;;

  show-booth-file) cat "/etc/booth/$1" ;;
  forget-sites) remove_durably "$RECOVERY_SITES" ;;

  enable-sbd) enable_sbd "$@" ;;
  disable-sbd) systemctl disable --quiet sbd ;;
  show-sbd-state) echo "$(yes_or_no command -v sbd) | $(yes_or_no systemctl is-enabled sbd) | $(yes_or_no systemctl is-active sbd)" ;;
  show-sbd-settings) cat "$SBD_FILE" ;;

  qnetd-prepare) prepare_qnetd ;;
  qnetd-destroy)
    # Playbooks run this on every node, also without corosync-qnetd.
    [ "$(systemctl show -P LoadState corosync-qnetd)" = not-found ] || systemctl disable --now --quiet corosync-qnetd || exit
    rm -rf /etc/corosync/qnetd/nssdb
    ;;
  qdevice-serve) prepare_qnetd && systemctl enable --now --quiet corosync-qnetd && base64 -w0 nssdb/qnetd-cacert.crt ;;
  qdevice-sign) sign_request "$@" ;;
  qdevice-request)
    create_qdevice_database && corosync-qdevice-net-certutil -r -n "$1" >/dev/null && base64 -w0 nssdb/qdevice-net-node.crq
    ;;
  qdevice-take)
    cd "$QDEVICE" && printf %s "$2" | base64 -d >"nssdb/cluster-$1.crt" &&
      corosync-qdevice-net-certutil -M -c "nssdb/cluster-$1.crt" >/dev/null && base64 -w0 nssdb/qdevice-net-node.p12
    ;;
  qdevice-use-files)
    create_qdevice_database && (umask 077 && base64 -d key.base64 >nssdb/qdevice-net-node.p12) &&
      corosync-qdevice-net-certutil -m -c nssdb/qdevice-net-node.p12 >/dev/null
    ;;
  qdevice-start)
    ! systemctl is-enabled --quiet corosync || systemctl enable --quiet corosync-qdevice
    ! is_active corosync || systemctl start corosync-qdevice
    ;;
  qdevice-restart) systemctl try-restart corosync-qdevice ;;
  qdevice-stop)
    systemctl disable --now --quiet corosync-qdevice
    rm -rf "$QDEVICE"
    ;;
  *) fail "unknown node command: $verb" ;;
esac
