# SPDX-License-Identifier: Apache-2.0
"""The fence agents, with two BMCs each: OpenIPMI's simulator, and the lab's mock of a Redfish service."""

import pathlib
import subprocess
import sys

from harness import bmc
from sequence import Agent

BMCS = {"first": "127.0.0.1", "second": "127.0.0.2"}
POWER = """#!/bin/sh
cd "$(dirname "$0")"
[ ! -e slow ] || sleep 0.3
[ "$1" = get ] && exec echo "$2:$(cat state)"
echo "$2 $3" >>received
[ -e stuck ] || [ "$2" != power ] || echo "$3" >state
"""


def build_bmcs(world, start):
    world.shell("ip link set lo up")
    for name, address in BMCS.items():
        folder = pathlib.Path(f"/run/{name}")
        (folder / "saved").mkdir(parents=True)
        (folder / "state").write_text("1\n")
        (folder / "received").touch()
        world.program(folder / "power", POWER)
        world.kept.append(start(world, folder, address))
        world.names[name] = str(world.kept[-1].pid)


def start_ipmi(world, folder, address):
    (folder / "lan.conf").write_text(bmc.LAN.format(name=folder.name, address=address, guid=1, folder=folder, user=bmc.USER,
                                                    password=bmc.PASSWORD))
    (folder / "commands").write_text(bmc.COMMANDS)
    process = subprocess.Popen(["ipmi_sim", "-n", "-c", folder / "lan.conf", "-f", folder / "commands", "-s", folder / "saved"],
                               stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    world.shell(f"timeout 20 sh -c 'until ss -Hlun | grep -q {address}:623; do sleep 0.01; done'")
    return process


def start_redfish(world, folder, address):
    world.shell(f"cd {folder}; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc -days 1"
                " -keyout key.pem -out certificate.pem 2>/dev/null")
    process = subprocess.Popen([sys.executable, "-B", bmc.REDFISH, address, folder, bmc.USER, bmc.PASSWORD],
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    process.stdout.readline()
    return process


def observe_power(world):
    """A request that is repeated counts once."""
    return {name: world.shell(f"cd /run/{name}; cat state; uniq received").splitlines() for name in BMCS}


LOGIN = {"ip": BMCS["first"], "username": bmc.USER, "password": bmc.PASSWORD, "power_wait": "0"}
COMMON_VALUES = {
    "ip": ["localhost", BMCS["second"]], "ipaddr": list(BMCS.values()), "ipport": ["9", "0623", "x"], "login": [bmc.USER, "other"],
    "password": ["wrong", f'"{bmc.PASSWORD}"', f"{bmc.PASSWORD} "], "passwd": [bmc.PASSWORD], "action": ["off", "reboot", "on"],
    "power_wait": ["1", "0.5", "x"], "power_timeout": ["1", "0", "x"], "plug": [BMCS["second"]],
    "pcmk_host_argument": ["ip", "ipaddr", "plug", "none"], "pcmk_reboot_action": ["off", "on"], "pcmk_off_action": ["reboot"],
    "pcmk_monitor_action": ["status"], "pcmk_off_retries": ["1", "2"]}


def fence_agent(name, start, ordinary, values, **more):
    return Agent(f"stonith:{name}", name, observe_power, lambda world: build_bmcs(world, start), count=100,
                 timeouts={"silent": 4, "stuck": 8},
                 ordinary=[{**LOGIN, **ordinary},
                           {**{key: value for key, value in LOGIN.items() if key != "ip"}, **ordinary, "pcmk_host_argument": "ip"}],
                 values={**COMMON_VALUES, **values}, actions={"monitor": 1, "status": 2, "off": 3, "on": 2, "reboot": 2},
                 fixed=("ip", "ipaddr", "action", "power_wait", "delay", "debug", "debug_file", "help", "version", "use_sudo", "sudo",
                        "verbose",
                        "quiet", "verbose_level", "login_timeout", "shell_timeout", "stonith_status_sleep", "retry_on", "ipmitool_timeout",
                        "method", "port_as_ip", "ssl", "ssl_secure", "notls", "inet4_only", "inet6_only"),
                 metas=[{"fence_target": "node2", "fence_port": BMCS["second"]}], first=(), last=("status",),
                 changes={"silent": "kill -STOP {first} {second}", "slow": "touch /run/first/slow /run/second/slow",
                          "switched off": "echo 0 | tee /run/*/state", "switched on": "echo 1 | tee /run/*/state",
                          "stuck": "touch /run/first/stuck /run/second/stuck"}, **more)


# method=cycle is left out: it always runs the script, and the simulator switches the power on at a later time of its own.
FENCE_AGENTS = [
    fence_agent("fence_ipmilan", start_ipmi, {"lanplus": "1", "cipher": "3"}, programs=("ipmi_sim", "ipmitool"),
                values={"method": ["onoff", "OnOff", "reset"], "privlvl": ["OPERATOR", "root"], "cipher": ["03"]}),
    fence_agent("fence_redfish", start_redfish, {"ssl_insecure": "1"}, programs=("openssl",),
                values={"systems_uri": ["/redfish/v1/Systems/1", "/redfish/v1/Systems/2"], "redfish_uri": ["/missing"],
                        "ip": ["localhost", "127.0.0.1:443"]}),
]
