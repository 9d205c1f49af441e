# SPDX-License-Identifier: Apache-2.0
"""The agents that keep a state file and set node attributes."""

import os

from comparison import BAD_ARGUMENTS, FAILED, NOT_CONFIGURED, NOT_RUNNING, OK
from network_agents import LINK_CHANGES, build_network
from sequence import LIFE, Agent, Difference
from storage_agents import is_alive

STATE_FILES = ["/run/own.state", "/run/missing/own.state"]
FILE_CHANGES = {"state removed": "rm -f /run/*.state /run/ping-* /run/SysInfo-* /run/resource-agents/[!m]*"}
ATTRIBUTE_CHANGES = {**FILE_CHANGES, "attributes removed": "rm -f /run/attributes/*",
                     "attributes overwritten": "for file in /run/attributes/*; do [ ! -f \"$file\" ] || echo 77 >\"$file\"; done"}
UNWRITABLE = Difference("A start fails if the state file cannot be written",
                        lambda d: d.is_of("start") and "/run/missing/" in d.reason and (d.ours, d.theirs) == (FAILED, OK))
CLONES = [{}, {"clone": "0", "clone-max": "2", "globally-unique": "false"}, {"clone": "1", "clone-max": "2", "globally-unique": "true"}]
MIGRATION = {"migrate_to": 1, "migrate_from": 1}


def observe_files(world):
    paths = [f"{directory}/{name}" for directory in ("/run", "/run/resource-agents") for name in os.listdir(directory)]
    return {"files": sorted(path for path in paths if os.path.isfile(path) and "replaced-" not in path), "attributes": world.attributes()}


def files_left(parameters, state, changes):
    return state["files"]


def pseudo(name, plugin, **more):
    return Agent(name, plugin, **{"observe": observe_files, "changes": ATTRIBUTE_CHANGES, "metas": CLONES, "leftover": files_left, **more})


def health(name, plugin, never, always):
    """The plugin measures the real load, so each limit is one that always or never applies."""
    return pseudo(f"ocf:pacemaker:{name}", plugin, count=100, programs=("top",), ordinary=[{"yellow_limit": never, "red_limit": never}],
                  build=lambda world: world.replace("/usr/bin/top",
                                                    "#!/bin/sh\necho %Cpu: 1.0 us, 2.0 sy, 0.0 ni, 90.0 id, 7.0 wa, 0.0 hi\n"),
                  values={"state": STATE_FILES, "yellow_limit": [always, "low"], "red_limit": [always, "1.5"], "dampening": ["1s"]},
                  fixed=("yellow_limit", "red_limit"),
                  differences=[Difference("Only a monitor sets the attribute",
                                          lambda d: d.is_of("start", "stop") and d.ours == d.theirs and d.differs_only_in("attributes")),
                               Difference("requires limits from 0 to 100",
                                          lambda d: d.is_of("validate-all") and d.answers(NOT_CONFIGURED, OK))])


def observe_host_facts(world):
    state = observe_files(world)
    for name in state["attributes"].keys() & {"cpu_load", "ram_free", "free_swap", "root_free", "run_free"}:
        state["attributes"][name] = "varies"
    return state


CRM_MON = """#!/bin/sh
for word; do [ "$previous" = -p ] && pidfile=$word; previous=$word; done
case "$*" in *--invalid*) exit 64 ;; esac
mkfifo /run/mon/ready
PIDFILE=${pidfile:-/dev/null} setsid /run/mon/crm_mon "$@" >/dev/null 2>&1 &
read -r _ </run/mon/ready
rm /run/mon/ready
"""
CRM_MON_DAEMON = """#!/bin/sh
echo $$ >"$PIDFILE"
printf '%s\\n' "$@" | grep -vxF -e -p -e "$PIDFILE" | sed 's/^0*\\([0-9]\\)/\\1/' | sort >/run/mon/daemon-$$
echo >/run/mon/ready
sleep 600
"""


def build_crm_mon(world):
    os.mkdir("/run/mon")
    world.program("/run/tools/crm_mon", CRM_MON)
    world.program("/run/mon/crm_mon", CRM_MON_DAEMON)


def observe_crm_mon(world):
    def alive(prefix):
        return [name for name in sorted(os.listdir("/run/mon")) if name.startswith(prefix) and is_alive(name.partition("-")[2])]

    return {"daemons": [world.shell(f"cat /run/mon/{name}").split("\n") for name in alive("daemon-")], "others": len(alive("other-"))}


PSEUDO_AGENTS = [
    pseudo("ocf:heartbeat:Dummy", "dummy", actions={**LIFE, **MIGRATION, "reload": 1}, values={"state": STATE_FILES, "fake": ["x"]}),
    pseudo("ocf:pacemaker:Dummy", "pacemaker-dummy", actions={**LIFE, **MIGRATION, "reload-agent": 1}, fixed=("op_sleep",),
           values={"state": STATE_FILES, "op_sleep": ["0.01", "", "soon"], "fail_start_on": [os.uname().nodename, "other"]}),
    pseudo("ocf:pacemaker:Stateful", "stateful", actions={**LIFE, "promote": 3, "demote": 2, "notify": 1, "reload-agent": 1},
           values={"state": STATE_FILES, "notify_delay": ["0", "0.01", "soon"]},
           changes={**ATTRIBUTE_CHANGES, "state damaged": "for file in /run/*.state; do [ ! -f $file ] || echo x >$file; done"},
           differences=[UNWRITABLE]),
    pseudo("ocf:heartbeat:Delay", "delay", ordinary=[{"startdelay": "0", "stopdelay": "0", "mondelay": "0"}], actions={**LIFE, "status": 1},
           values={name: ["0.01", "00", "0s", "-1", "soon", ""] for name in ("startdelay", "stopdelay", "mondelay")},
           fixed=("startdelay", "stopdelay", "mondelay")),
    pseudo("ocf:pacemaker:attribute", "attribute", actions={**LIFE, **MIGRATION, "reload": 1},
           values={"state": STATE_FILES, "name": ["role"], "active_value": ["yes", "0", ""], "inactive_value": ["no", "1", ""]},
           differences=[Difference("A repeated start sets an empty `active_value` again",
                                   lambda d: d.ours == d.theirs == OK and d.differs_only_in("attributes")
                                   and list(d.our_state["attributes"].values()) == [""] and not d.their_state["attributes"])]),
    pseudo("ocf:pacemaker:ping", "ping", build=build_network, count=100, programs=("ping",), actions={**LIFE, "reload-agent": 1},
           ordinary=[{"host_list": hosts, "attempts": "1", "timeout": "1", "use_fping": "0"}
                     for hosts in ("192.168.56.11", "fd00::11 10.1.0.1")],
           values={"host_list": ["192.168.56.99 127.0.0.1", "localhost", "172.31.0.1"], "pidfile": STATE_FILES, "name": ["uplink"],
                   "multiplier": ["100"], "failure_score": ["1", "2"], "dampen": ["0"], "timeout": ["1000ms"],
                   "attempts": ["01", "0", "x"]},
           fixed=("timeout", "attempts"), changes={**ATTRIBUTE_CHANGES, "link removed": LINK_CHANGES["link removed"]},
           differences=[UNWRITABLE, Difference("accepts a `multiplier` with a plus sign",
                                               lambda d: d.parameters.get("multiplier") == "+1" and d.differs_only_in("attributes"))]),
    pseudo("ocf:pacemaker:ifspeed", "ifspeed", build=build_network, count=100, ordinary=[{"iface": "eth0"}, {"ip": "192.168.56.10"}],
           values={"iface": ["eth1", "lo", "gone0"], "ip": ["10.1.0.9", "fd00::10", "172.31.0.1"], "weight_base": ["10"],
                   "name": ["speed"]},
           changes={**ATTRIBUTE_CHANGES, **LINK_CHANGES},
           differences=[Difference("An invalid `weight_base` or `dampen` is a configuration error",
                                   lambda d: d.ours == NOT_CONFIGURED and d.reason.startswith(("weight_base", "dampen")))]),
    pseudo("ocf:heartbeat:ethmonitor", "ethmonitor", build=build_network, count=100, programs=("arping", "bc"),
           ordinary=[{"interface": "eth0", "repeat_count": "1", "pktcnt_timeout": "0", "link_status_only": only}
                     for only in ("true", "false")],
           values={"interface": ["eth1", "gone0", "uplink", "eth0:1"], "name": ["up"], "multiplier": ["100"],
                   "repeat_count": ["0", "01", "x"],
                   "pktcnt_timeout": ["x"]},
           fixed=("repeat_count", "pktcnt_timeout"), changes={**ATTRIBUTE_CHANGES, **LINK_CHANGES}),
    health("HealthCPU", "health-cpu", never="0", always="101"),
    health("HealthIOWait", "health-iowait", never="100", always="-1"),
    pseudo("ocf:pacemaker:SysInfo", "sysinfo", observe=observe_host_facts, count=100, programs=("bc",),
           values={"pidfile": STATE_FILES, "delay": ["1s", "soon"], "disks": ["/run", "/missing"], "disk_unit": ["M", "g", "X"],
                   "min_disk_free": ["1M", "9999999G", "1", "little"]},
           differences=[UNWRITABLE, Difference("`validate-all` accepts a missing `min_disk_free`",
                                               lambda d: d.is_of("validate-all") and d.answers(OK, NOT_CONFIGURED)
                                               and not d.parameters.get("min_disk_free"))]),
    Agent("ocf:pacemaker:ClusterMon", "clustermon", observe_crm_mon, build_crm_mon, count=100, programs=("ps",),
          ordinary=[{"pidfile": "/run/mon/pid", "htmlfile": "/run/mon/status.html"}], fixed=("pidfile", "htmlfile"),
          values={"update": ["5", "2500", "0"], "extra_options": ["-n -r", "--invalid"], "htmlfile": ["/run/mon/a b.html"],
                  "user": ["missing"]},
          changes={"killed": "pkill -KILL -f '^/bin/sh /run/mon/crm_mon'; "
                             "while pgrep -f '^/bin/sh /run/mon/crm_mon' >/dev/null; do :; done",
                   "PID file removed": "rm /run/mon/pid",
                   "PID reused": "sleep 600 >/dev/null 2>&1 & echo $! >/run/mon/pid; touch /run/mon/other-$!"},
          leftover=lambda parameters, state, changes: state["daemons"],
          differences=[
              Difference("A start does not start a second daemon",
                         lambda d: d.is_of("start") and d.ours == OK and len(d.our_state["daemons"]) == 1 < len(d.their_state["daemons"])),
              Difference("A start with an invalid `update` returns exit code 2", lambda d: d.is_of("start") and d.ours == BAD_ARGUMENTS),
              Difference("`validate-all` does not check `extra_options`",
                         lambda d: d.is_of("validate-all") and "extra_options" in d.parameters and d.answers(OK, BAD_ARGUMENTS)),
              Difference("the start fails with its error message", lambda d: "cannot start crm_mon" in d.reason and d.answers(FAILED, OK)),
              Difference("only if it is the resource's `crm_mon`",
                         lambda d: d.has("PID reused") and d.is_of("stop") and d.ours == OK),
              Difference("Every action also finds a `crm_mon` whose PID file was removed or overwritten",
                         lambda d: d.has("PID reused", "PID file removed") and d.ours == OK
                         and (d.is_of("stop") or len(d.our_state["daemons"]) == 1 and d.answers(OK, NOT_RUNNING)))]),
]
