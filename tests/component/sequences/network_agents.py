# SPDX-License-Identifier: Apache-2.0
"""The agents that change addresses, routes and firewall rules."""

import json
import os
import re

from comparison import FAILED, NOT_CONFIGURED, NOT_RUNNING, OK
from sequence import LIFE, Agent, Difference

# The kernel changes the operational state of a link shortly after its carrier.
AWAIT = "timeout 5 sh -c 'until ip link | grep -q \"@{0}:.*state [A-Z]*{1}\"; do sleep 0.01; done'"
LINK_CHANGES = {
    "carrier lost": "ip link set peer0 down && " + AWAIT.format("peer0", "DOWN"),
    "link down": "ip link set eth0 down",
    "renamed": "ip link set eth0 down && ip link set eth0 name lan up && ip link show peer0 up | grep -q . && "
               + AWAIT.format("peer0", "UP"),
    "link removed": "ip link del eth0",
}


def build_network(world, more=""):
    for name, value in (("accept_dad", "0"), ("addr_gen_mode", "1")):
        with open(f"/proc/sys/net/ipv6/conf/default/{name}", "w", encoding="ascii") as file:
            file.write(value)
    world.shell(f"""ip -batch - <<END
link set lo up
link add eth0 type veth peer name peer0
link add eth1 type veth peer name peer1
link property add dev eth0 altname uplink
link set peer0 up
link set peer1 up
link set eth0 up
link set eth1 up
address add 192.168.56.11/24 brd + dev eth0
address add fd00::11/64 dev eth0 metric 100
address add 10.1.0.1/16 brd + dev eth1
{more}
END
{AWAIT.format("peer0", "UP")}; {AWAIT.format("peer1", "UP")}""")


def line_of(item):
    return " ".join(f"{key}={value}" for key, value in sorted(item.items()) if value not in ([], "medium", 4294967295))


def observe_network(world):
    links, routes, labels, *ways = map(json.loads, world.shell("""ip -json -force -batch - <<END
address
route show table all
addrlabel
route get 192.168.56.99
route get fd00::99
route get 172.31.0.1
END""", check=False).splitlines())
    addresses = [{"dev": link["ifname"], **address} for link in links for address in link["addr_info"]]
    for address in addresses:
        address.pop("tentative", None)
        if 0 < address["preferred_life_time"] < 4294967295:
            address["preferred_life_time"] = "limited"
    return {"addresses": sorted(map(line_of, addresses)),
            "routes": sorted(line_of({**route, "flags": [], "expires": []}) for route in routes
                             if route.get("table") != "local" or route.get("protocol") != "kernel"),
            "labels": sorted(line_of(label) for label in labels if label["address"].startswith(("fd", "fe80"))),
            "sources": [f"{way['dst']} from {way.get('prefsrc')}" for each in ways for way in each]}


def address_left(parameters, state, changes):
    ip = parameters["ip"].lower().replace(":0::00", "::")
    lines = [line for line in state["addresses"] + state["labels"] if re.search(rf"\b(local|address)={re.escape(ip)}( |$)", line)]
    return [] if "added elsewhere" in changes or "added with another mask" in changes else lines


def has_removed_more(divergence):
    return (divergence.ours == OK
            and all(set(divergence.our_state[key]) <= set(divergence.their_state[key]) for key in ("addresses", "labels"))
            and address_left(divergence.parameters, divergence.their_state, []) != address_left(divergence.parameters, divergence.our_state,
                                                                                                []))


IPADDR2 = Agent(
    "ocf:heartbeat:IPaddr2", "ipaddr2", observe_network, build_network, count=100, programs=("gawk", "arping"),
    ordinary=[{"arp_interval": "1", **each} for each in (
        {"ip": "192.168.56.10"}, {"ip": "192.168.56.10", "cidr_netmask": "24"}, {"ip": "192.168.56.10", "cidr_netmask": "32"},
        {"ip": "192.168.56.10", "cidr_netmask": "24", "nic": "eth0"}, {"ip": "192.168.56.10", "nic": "eth0", "iflabel": "web"},
        {"ip": "fd00::10"}, {"ip": "fd00::10", "cidr_netmask": "64", "nic": "eth0"}, {"ip": "fd00::10", "cidr_netmask": "128"})],
    values={"ip": ["10.1.0.9", "172.31.0.5", "FD00:0::0010", "192.168.56.300"],
            "nic": ["eth0", "eth1", "eth0:old", "uplink", "gone0", "lo"],
            "cidr_netmask": ["16", "24", "25", "32", "64", "255.255.255.0", "33"], "broadcast": ["+", "-", "192.168.56.200", "all"],
            "iflabel": ["web", "muchtoolong1"], "proto": ["kernel", "static"], "preferred_lft": ["0", "600"], "arp_count": ["1", "0"],
            "lvs_ipv6_addrlabel_value": ["7"], "check_link_status": ["false", "No", "maybe"], "nodad": ["true", "Yes"],
            "noprefixroute": ["true"], "arp_bg": ["true", "false"], "arp_interval": ["5", "0", "soon"], "run_arping": ["false"]},
    fixed=("arp_interval", "run_arping", "arp_sender"),
    changes={**LINK_CHANGES, "address removed": "ip address flush to {ip}",
             "route removed": "ip route del 192.168.56.0/24; ip route del fd00::/64",
             "closer route": "ip route add 192.168.56.0/25 dev eth1 metric 50; ip route add fd00::/80 dev eth1 metric 500",
             "second route": "ip route add 192.168.56.0/24 dev eth1 metric 50; ip route add fd00::/64 dev eth1 metric 500",
             "host route": "ip route add {ip} dev eth1", "added elsewhere": "ip address add {ip}/24 dev eth1 noprefixroute",
             "added with another mask": "ip address add {ip}/26 dev eth0"},
    leftover=address_left,
    differences=[
        Difference("The agent checks the link with every version of the script",
                   lambda d: "check_link_status" not in d.script and "down" in d.reason and d.theirs == OK),
        Difference("The script's check has no effect on an interface that has an alternative name",
                   lambda d: "altname" in d.script and "down" in d.reason and d.theirs == OK and d.differs_only_in()),
        Difference("A probe fails if the address is on a link that is down",
                   lambda d: d.is_of("probe") and "is down" in d.reason and d.ours == FAILED),
        Difference("a probe fails and a stop still removes the address",
                   lambda d: "is still on the interface" in d.reason or d.is_of("stop") and has_removed_more(d)),
        Difference("An address stays where another version's rule has put it",
                   lambda d: d.has("closer route", "second route", "host route", "added elsewhere", "added with another mask")
                   and address_left(d.parameters, d.our_state, []) and d.theirs != FAILED and d.ours in (OK, FAILED)
                   and (d.theirs == NOT_RUNNING or d.is_of("start"))),
        Difference("A repeated start removes the address from its earlier place", lambda d: d.is_of("start") and has_removed_more(d)),
        Difference("The agent checks the label with every version of the script",
                   lambda d: "label missing" not in d.script and "label" in d.reason and d.answers(FAILED, OK)),
        Difference("The agent ignores the label of an IPv6 address",
                   lambda d: ":" in d.parameters["ip"] and d.answers(OK, FAILED) and re.search("partial3|label missing", d.their_reason)),
        Difference("The script accepts the label on any address",
                   lambda d: d.has("added with another mask") and "label" in d.reason and d.answers(FAILED, OK)),
        Difference("With `proto`, the address still gets the network's broadcast address",
                   lambda d: d.parameters.get("proto") and d.is_of("start") and d.ours == d.theirs == OK
                   and sorted(re.sub(r"broadcast=\S+ ", "", line) for line in d.our_state["addresses"])
                   == sorted(re.sub(r"broadcast=\S+ ", "", line) for line in d.their_state["addresses"])),
        Difference("ignores a `broadcast` of `+` or `-` for IPv6",
                   lambda d: ":" in d.parameters["ip"] and d.parameters.get("broadcast") in ("+", "-")),
        Difference("A stop finds the address even if the netmask, interface or label has become invalid",
                   lambda d: d.is_of("probe") and d.ours in (OK, FAILED) and d.differs_only_in() and d.theirs != OK
                   and d.has("renamed", "added elsewhere", "added with another mask") and address_left(d.parameters, d.our_state, [])),
        Difference("The same address on another interface", lambda d: d.has("added elsewhere") and "label missing" in d.their_reason
                   or d.has("added elsewhere") and d.answers(OK if d.is_of("stop") else NOT_RUNNING, FAILED)),
        Difference("the start returns exit code 2",
                   lambda d: "no such interface" in d.reason and d.theirs == NOT_CONFIGURED and d.differs_only_in()),
    ])

ROUTE = Agent(
    "ocf:heartbeat:Route", "route", observe_network, build_network, actions={**LIFE, "reload": 1},
    ordinary=[{"destination": "172.31.0.0/16", "device": "eth0"}, {"destination": "172.31.0.0/16", "gateway": "192.168.56.1"},
              {"destination": "default", "gateway": "192.168.56.1", "family": "ip4"},
              {"destination": "172.31.0.1", "device": "eth0", "source": "192.168.56.11", "table": "7"},
              {"destination": "fd77::/64", "gateway": "fd00::1"}],
    values={"destination": ["172.31/16", "172.31.0.1/16", "0.0.0.0/0", "fd77::1", "192.168.56.0/24", "nowhere"],
            "device": ["eth0", "eth1", "uplink", "gone0"], "gateway": ["192.168.56.1", "10.1.0.254", "172.16.0.1", "fd00::1"],
            "source": ["192.168.56.11", "10.1.0.1", "192.168.56.1"], "table": ["7", "main", "300", "none", "0x7"],
            "family": ["ip4", "ip6", "4"]},
    metas=[{}, {"clone": "0", "clone-node-max": "1"}, {"clone": "0", "clone-node-max": "2"}],
    changes={**LINK_CHANGES, "route removed": "ip route flush {destination} table all",
             "route replaced": "ip route replace 172.31.0.0/16 via 10.1.0.254",
             "second route": "ip route add 172.31.0.0/16 dev eth0 via 192.168.56.1 metric 50"},
    leftover=lambda parameters, state, changes: [] if {"route replaced", "second route"} & set(changes) else
    [line for line in state["routes"] if re.search("dst=(172.31|fd77|default)", line)],
    differences=[
        Difference("a probe fails and a stop still removes the route",
                   lambda d: d.has("renamed") and ("has been renamed" in d.reason or d.is_of("stop") and d.ours == OK)),
        Difference("A stop succeeds if the device or the table does not exist",
                   lambda d: d.answers(OK if d.is_of("stop") else NOT_RUNNING, FAILED)
                   and ("table" in d.parameters or d.has("link removed"))),
        Difference("never treats an existing route as its own",
                   lambda d: d.is_of("probe", "stop", "monitor", "start") and d.theirs == OK and (
                       d.parameters["destination"] in ("", "172.31.0.1/16")
                       or not d.parameters.get("device") and not d.parameters.get("gateway"))),
        Difference("A gateway of the other family is a configuration error",
                   lambda d: "address family" in d.reason and (d.ours, d.theirs) == (NOT_CONFIGURED, OK)),
        Difference("The format of the destination determines the address family",
                   lambda d: d.parameters.get("family") == ("ip4" if ":" in d.parameters["destination"] else "ip6")),
    ])

IPSRCADDR = Agent(
    "ocf:heartbeat:IPsrcaddr", "ipsrcaddr", observe_network, count=100, programs=("gawk",),
    build=lambda world: build_network(world, "address add 192.168.56.10/24 dev eth0\nroute add default via 192.168.56.1 proto static"),
    ordinary=[{"ipaddress": "192.168.56.10"}, {"ipaddress": "192.168.56.10", "cidr_netmask": "24"},
              {"ipaddress": "192.168.56.10", "destination": "172.31.0.0/16"}],
    values={"ipaddress": ["10.1.0.1", "192.168.56.77", "127.0.0.1", "nothing"], "cidr_netmask": ["24", "32", "16", "255.255.255.0"],
            "destination": ["172.31.0.0/16", "192.168.56.0/24", "172.31.0.1"], "proto": ["kernel", "static"], "metric": ["0", "50"],
            "table": ["main", "7"]},
    changes={**LINK_CHANGES, "address removed": "ip address del 192.168.56.10/24 dev eth0", "default removed": "ip route del default",
             "default replaced": "ip route replace default via 192.168.56.2 proto dhcp src 192.168.56.11",
             "default without protocol": "ip route replace default via 192.168.56.1",
             "closer route": "ip route add 192.168.56.0/25 dev eth1"},
    leftover=lambda parameters, state, changes: [line for line in state["routes"] if "prefsrc=192.168.56.10" in line],
    differences=[
        Difference("A stop restores the source address even if",
                   lambda d: d.is_of("stop") and d.ours == OK and d.changes
                   and any("prefsrc=192.168.56.10" in line for line in d.their_state["routes"])),
        Difference("The table does not have to exist", lambda d: "route show" in d.their_reason and d.parameters.get("table") == "7"),
        Difference("changes the default route also while its link has no carrier", lambda d: "linkdown" in d.their_reason and d.ours == OK),
        Difference("The default route keeps its interface",
                   lambda d: any("dev=eth1 dst=default" in line for line in d.their_state["routes"])),
        Difference("If no route leads to the address",
                   lambda d: d.is_of("probe") and "[findif] failed" in d.their_reason and d.ours == NOT_RUNNING),
        Difference("A stop succeeds if the route already prefers another address", lambda d: d.is_of("stop") and d.answers(OK, FAILED)),
    ])

# iptables 1.8.9 lists protocols as numbers, so the script of resource-agents 4.12 would find no rule.
IPTABLES = r"""#!/bin/sh
case " $* " in
  *" -L "*) /run/xtables-nft-multi iptables "$@" | sed 's/^\(DROP *\)6 /\1tcp /; s/^\(DROP *\)17 /\1udp /' ;;
  *) exec /run/xtables-nft-multi iptables "$@" ;;
esac
"""


def build_firewall(world):
    world.shell("cp /usr/sbin/xtables-nft-multi /run; mkdir /run/tickle")
    world.replace("/usr/sbin/iptables", IPTABLES)


def observe_firewall(world):
    rules = world.shell("/run/xtables-nft-multi iptables -S; nft list table inet portblock", check=False)
    return {"rules": [line.strip() for line in rules.splitlines() if "port" in line and "portblock" not in line],
            "files": sorted(os.listdir("/run/resource-agents"))}


def pair(**parameters):
    return [{"protocol": "tcp", "portno": "80", "action": action, **parameters} for action in ("block", "unblock")]


def rule_left(parameters, state, changes):
    """Only for the rule that drops incoming packets for one port of all addresses."""
    is_plain = parameters == pair()[0]
    return is_plain and [rule for rule in state["rules"]
                         if re.match("(-A INPUT -p tcp -m multiport --dports|ip daddr 0.0.0.0/0 tcp dport) 80 .*(DROP|drop)", rule)]


PORTBLOCK = Agent(
    "ocf:heartbeat:portblock", "portblock", observe_firewall, build_firewall, count=100, programs=("iptables", "nft"),
    ordinary=[pair(), pair(ip="192.168.56.10"), pair(protocol="udp", portno="137,138", direction="both"), pair(direction="out")],
    values={"protocol": ["udp", "sctp"], "portno": ["443,80", "8000:8010", "080", "80,443"], "ip": ["10.1.0.0/16", "10.1.0.1/32"],
            "tickle_dir": ["/run/tickle"], "firewall": ["nft", "iptables", "pf"], "method": ["reject"], "status_check": ["rule"]},
    changes={"rules removed": "iptables -F; nft flush table inet portblock", "firewall reloaded": "nft flush ruleset",
             "foreign rule": "iptables -I INPUT -p tcp -m multiport --dports 81 -j DROP"},
    leftover=rule_left,
    differences=[
        Difference("accepts lists and ranges of ports with nftables",
                   lambda d: "detect_firewall_tool" in d.script and re.search("[,:]", d.parameters["portno"]) and d.theirs != OK),
        Difference("removes the rule from both firewalls, and a rule of `method=reject`",
                   lambda d: any("firewall" in each or "method" in each for each in d.resources)
                   and set(d.our_state["rules"]) < set(d.their_state["rules"]) and d.differs_only_in("rules")),
        Difference("creates the nftables table again", lambda d: d.has("firewall reloaded") and (d.ours, d.theirs) == (OK, FAILED)),
    ])

NETWORK_AGENTS = [IPADDR2, ROUTE, IPSRCADDR, PORTBLOCK]
