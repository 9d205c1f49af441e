# SPDX-License-Identifier: Apache-2.0
"""The relations between the cluster packages of Enterprise Linux (EL) and Fedora, and the paths that they could share with mainstay.

The sources are the published spec files:

- Fedora: pacemaker 3.0.2, pcs 0.12.2, sbd 1.5.2, booth 1.2, dlm 4.3.0, resource-agents 4.18.0 and fence-agents 4.17.0, from
  github.com/major/fedora-rpm-specs at 10e71f1b9.
- EL 9: pcs 0.11.10-1, and dlm 4.2.0-2 and fence-agents 4.10.0-55 from github.com/openela-main. The other specs were not available. Fedora's
  pacemaker 2.1.7, and EL 8's sbd 1.5.2-2 and booth 1.0-283, have the same relations as Fedora's current ones.
- EL 10: no spec was available. It is assumed to equal Fedora, from which it derives, except for /usr/sbin.

rpm generates the dependencies on libraries. Those below follow from `BuildRequires: pacemaker-libs-devel`.
"""

from dataclasses import dataclass

SCHEMAS = "/usr/share/pacemaker"
AGENTS = "/usr/lib/ocf/resource.d"
PRIVATE = "%dir %attr(0750, hacluster, haclient)"


@dataclass(frozen=True)
class Stub:
    name: str
    version: str = "1"
    tags: tuple = ()
    files: tuple = ()
    scripts: str = ""


@dataclass(frozen=True)
class Distribution:
    name: str
    macros: dict
    pacemaker: str
    pcs: str
    pcs_accepts: tuple
    sbin: str = "/usr/sbin"


EL9 = Distribution("el9", {"rhel": "9"}, "2.1.7", "0.11.10", (">= 2.1.0", "< 3.0.0"))
EL10 = Distribution("el10", {"rhel": "10"}, "3.0.2", "0.12.2", (">= 3.0.0",))
FEDORA = Distribution("fc43", {"fedora": "43"}, "3.0.2", "0.12.2", (">= 3.0.0",), "/usr/bin")


def pacemaker_packages(distribution):
    version, sbin = distribution.pacemaker, distribution.sbin
    same = f"= {version}-1"
    return [
        Stub("pacemaker", version,
             (f"Requires: resource-agents, corosync >= 2.0.0, pacemaker-cli {same}, pacemaker-libs {same}, pacemaker-cluster-libs {same}",
              f"Provides: pcmk-cluster-manager {same}, pacemaker-ticket-support = 2.0"),
             (f"{sbin}/pacemakerd", f"{sbin}/fence_watchdog", "/usr/lib/systemd/system/pacemaker.service",
              "/usr/libexec/pacemaker/pacemaker-fenced", f"{AGENTS}/pacemaker/controld",
              f"{PRIVATE} /var/lib/pacemaker/cib", f"{PRIVATE} /var/lib/pacemaker/pengine"),
             # The effect of %systemd_preun.
             '%preun -n pacemaker\n[ "$1" != 0 ] || systemctl --no-reload disable --now pacemaker.service || :'),
        Stub("pacemaker-cli", version, (f"Requires: pacemaker-libs {same}", f"Recommends: pcmk-cluster-manager {same}"),
             (f"{sbin}/crm_mon", f"{sbin}/cibadmin", f"{SCHEMAS}/report.common", "%dir /usr/lib/ocf", f"%dir {AGENTS}",
              f"%dir {AGENTS}/pacemaker", f"{PRIVATE} /var/lib/pacemaker", "%dir %attr(0750, root, haclient) /etc/pacemaker")),
        Stub("pacemaker-libs", version,
             (f"Requires: pacemaker-schemas {same}", "Conflicts: sbd < 1.5.0, pcs < 0.11", "Provides: libcrmcommon.so, libstonithd.so"),
             ("/usr/lib/sysusers.d/pacemaker.conf",)),
        Stub("pacemaker-cluster-libs", version, (f"Requires: pacemaker-libs {same}", "Provides: libcrmcluster.so")),
        Stub("pacemaker-schemas", version, (),
             (f"%dir {SCHEMAS}", f"{SCHEMAS}/api/api-result.rng", *(f"{SCHEMAS}/pacemaker-3.{minor}.rng" for minor in range(10)))),
        Stub("pacemaker-remote", version,
             (f"Requires: pacemaker-libs {same}, pacemaker-cli {same}, resource-agents", f"Provides: pcmk-cluster-manager {same}")),
    ]


def cluster_packages(distribution):
    sbin = distribution.sbin
    accepted = [f"Requires: pcmk-cluster-manager {bound}, pacemaker-cli {bound}" for bound in distribution.pcs_accepts]
    return pacemaker_packages(distribution) + [
        Stub("pcs", distribution.pcs, (*accepted, "Suggests: pacemaker", "Requires: (corosync >= 3.0 if pacemaker)"),
             (f"{sbin}/pcs", f"{sbin}/pcsd", "/usr/lib/systemd/system/pcsd.service")),
        Stub("pcs-snmp", distribution.pcs, (f"Requires: pcs = {distribution.pcs}-1, pacemaker",)),
        Stub("sbd", "1.5.2", ("Requires: libcrmcommon.so, libcrmcluster.so", "Conflicts: pacemaker-libs < 2.1.0-6"), (f"{sbin}/sbd",)),
        Stub("booth-core", tags=("Requires: libcrmcommon.so",), files=(f"{sbin}/boothd",)),
        Stub("booth-site", tags=("Requires: booth-core, pacemaker >= 1.1.8, resource-agents",), files=(f"{AGENTS}/pacemaker/booth-site",)),
        Stub("dlm", tags=("Requires: corosync >= 3.1.0, libstonithd.so",), files=(f"{sbin}/dlm_stonith",)),
        Stub("resource-agents", files=("%dir /usr/lib/ocf", f"%dir {AGENTS}", f"{AGENTS}/heartbeat/IPaddr2")),
        Stub("fence-agents-sbd", tags=("Requires: sbd",), files=(f"{sbin}/fence_sbd",)),
        Stub("fence-agents-all", tags=("Requires: fence-agents-sbd",)),
        Stub("corosync", "3.1.9"),
        Stub("crmsh"),
        Stub("selinux-policy-targeted"),
    ]


def base_system(libraries=(), without=()):
    """Provides the general-purpose packages that mainstay requires, except those that have a package of their own."""
    names = ("/bin/sh", "/bin/bash", "bzip2", "dbus", "diffutils", "iproute", "openssh-clients", "systemd", "tar", "policycoreutils",
             "libselinux-utils", "group(haclient)", "group(systemd-journal)", "user(hacluster)", *libraries)
    return Stub("base-system", tags=tuple(f"Provides: {name}" for name in names if name not in without))
