# SPDX-License-Identifier: Apache-2.0
"""The random days of fault_injection.py for two hours, on three fenced nodes and two remote nodes.

Memory, descriptors, threads and disk use must not grow. A restart would hide a leak, so node3 and far1 get no faults.
"""

import collections
import itertools
import os
import random
import statistics
import time

import pytest

from harness import remote_cluster, traced_resources
from harness.commands import Command
from harness.faults import KINDS, STORE, kill
from nightly import fault_injection

SPARED, FAULTY_REMOTE, REMOTES = "node3", "far2", ("far1", "far2")
STANDBY = Command("node standby {node}", "node unstandby {node}")
# The growth that counts as noise: (share, absolute). An agent host has three more descriptors while it watches a resource.
TOLERANCES = {"kB of memory": (0.1, 512), "descriptors": (0, 3), "threads": (0, 3), "kB of files": (0.1, 128)}
PROCESSES = r"""for pid in $(pgrep ^mainstay); do cd /proc/$pid &&
    echo $(tr '\0' '\n' <cmdline | sed -n '1s,.*/,,p; s,.*/\(.*\.so\)$,:\1,p' | tr -d '\n') $(cut -d' ' -f22 stat) $pid \
    $(awk '/^(RssAnon|Threads)/ {print $2}' status) $(ls fd | wc -l); done 2>/dev/null"""


def lose_power(host):
    """Fencing may switch the host on again, so there is nothing to mend."""
    host.power_off()


REMOTE_FAULTS = {kind.name: kind.strike for kind in KINDS if kind.name in ("agent hosts killed", "all cables pulled", "host suspended")} | {
    "mainstay-remoted killed": kill("mainstay-remoted"), "power lost": lose_power}


class SoakedCluster(fault_injection.Cluster):
    def add_remotes(self):
        first = self.lab.hosts["node1"]
        for resource in ("VIP", "Web", "Lock", *traced_resources.TOP_LEVEL):
            first.run(f"mainstay constraint location {resource} rule score=-INFINITY '#kind' ne cluster")
        for name in REMOTES:
            first.run(self.bmcs.device_commands([name])[0])
            first.run(f"mainstay cluster node add-remote {name} reconnect_interval=15s op monitor interval=10s timeout=10s --wait")
            first.run(f"mainstay resource create On-{name} ocf:lab:Tracer op monitor interval=2s")
            first.run(f"mainstay constraint location On-{name} prefers {name}")
        # A day may enable ACLs, and a remote node reads the status under its own name.
        first.run(f"mainstay acl role create reader read xpath /cib && {remote_cluster.TOOLS}/cibadmin --create --scope acls --xml-text"
                  f" '<acl_target id=\"remote-reader\" name=\"{FAULTY_REMOTE}\"><role id=\"reader\"/></acl_target>'")
        self.await_remotes()

    def await_remotes(self):
        """The status is read through the connection. A cluster node shows a silent remote node as online until a timeout."""
        lines = [f"RemoteOnline: [ {' '.join(REMOTES)} ]", *(f"On-{name}\t(ocf:lab:Tracer):\t Started {name}\n" for name in REMOTES)]
        self._wait_until_none(lambda: self._lacks(FAULTY_REMOTE, *lines))
        self.wait_idle()

    def host_of(self, role):
        host = super().host_of(role)
        return host if host != SPARED else self.nodes[fault_injection.ROLES.index(role) % 2]

    def _aim(self, trigger, report):
        resource, command, action = trigger
        process, host = super()._aim((resource, STANDBY if command.line == "cluster stop" else command, action), report)
        return process, host if host != SPARED else self.nodes[0]

    def fail_remote(self, dice):
        """The remote node must return without a command, and its resource must never run twice."""
        name, seconds, since = dice.choice(sorted(REMOTE_FAULTS)), dice.uniform(0, 15), time.time()
        print(f"{name} on {FAULTY_REMOTE} for {seconds:.1f} s", flush=True)
        mend = REMOTE_FAULTS[name](self.lab.hosts[FAULTY_REMOTE])
        time.sleep(seconds)
        if mend:
            self._at_host(mend)
        self.bmcs.boot(FAULTY_REMOTE)
        self.await_remotes()
        assert not self.traced.violations(since, excused={f"On-{FAULTY_REMOTE}"})

    def end_day(self):
        """Removes what the test itself has accumulated."""
        self.await_remotes()
        self.writers.remove_changes(self.lab.hosts[SPARED])
        self.wait_idle()
        self.lab.client.stop()
        os.remove(self.lab.client.record)
        self.lab.client.start(fault_injection.VIP)

    def usage(self):
        """{(subject, unit): value}. A subject is a directory or one life of a process."""
        found = {}
        for name, host in self.lab.hosts.items():
            for fields in map(str.split, host.run(PROCESSES, check=False).out.splitlines()):
                if len(fields) == 6:  # Otherwise the process has exited meanwhile.
                    subject = f"{name} {fields[0]} {fields[2]}@{fields[1]}"
                    found |= {(subject, unit): int(value) for unit, value in zip(("kB of memory", "threads", "descriptors"), fields[3:])}
            for directory in (STORE, "/run/mainstay", "/etc/mainstay"):
                size = host.run(f"du -sk {directory} 2>/dev/null", check=False).out.split()
                found[f"{name} {directory}", "kB of files"] = int(size[0]) if size else 0
        return found


def trends(samples):
    """{(subject, unit): (the maximum in the first half of the samples, the median in the last quarter)}, for the subjects in both."""
    def summarize(summary, part):
        values = collections.defaultdict(list)
        for sample in part:
            for key, value in sample.items():
                values[key].append(value)
        return {key: summary(series) for key, series in values.items()}

    early, late = summarize(max, samples[:len(samples) // 2]), summarize(statistics.median, samples[len(samples) * 3 // 4:])
    return {key: (early[key], late[key]) for key in early if key in late}


def report_growth(samples):
    """Prints all trends, and returns those that exceed their tolerance."""
    grown = []
    for (subject, unit), (early, late) in sorted(trends(samples).items()):
        print(f"{subject:50} {early:8.0f} -> {late:8.0f} {unit}")
        share, absolute = TOLERANCES[unit]
        if late > early * (1 + share) + absolute:
            grown.append(f"{subject}: {unit}")
    return grown


@pytest.mark.hosts("node1", "node2", SPARED, *REMOTES, debs=remote_cluster.DEBS)
def test_soak(request, lab, admin):
    options = request.config.option
    seed = random.SystemRandom().randrange(1_000_000) if options.seed is None else options.seed
    print(f"{options.soak_minutes} minutes from seed {seed}", flush=True)
    cluster = SoakedCluster(lab, admin, fencing=True)
    cluster.set_up()
    cluster.add_remotes()
    end, samples = time.monotonic() + 60 * options.soak_minutes, []
    try:
        for day in itertools.takewhile(lambda _: time.monotonic() < end, itertools.count(1)):
            report = cluster.live_through(seed, day)
            cluster.print_day(seed, report)
            assert not report.wrong
            cluster.end_day()
            if day % 3 == 0:
                cluster.fail_remote(random.Random(f"{seed}/{day}/remote"))
            samples.append(cluster.usage())
    finally:
        grown = report_growth(samples)
    assert not grown
    assert any(subject.startswith(f"{SPARED} mainstayd ") for subject, _ in trends(samples)), f"mainstayd has restarted on {SPARED}"
