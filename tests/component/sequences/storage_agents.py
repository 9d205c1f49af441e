# SPDX-License-Identifier: Apache-2.0
"""The agents that change mounts and files."""

import os
import secrets

from comparison import FAILED, NOT_INSTALLED, NOT_RUNNING, OK
from sequence import LIFE, Agent, Difference


def build_disks(world):
    """A disk, and a snapshot of it. /run/disk is a link, as udev creates them. Loop devices are visible in all worlds."""
    world.names["label"] = secrets.token_hex(6)
    world.shell(f"""mkdir -p /run/source /run/other /run/top/real; ln -s real /run/top/link
                    mount -t tmpfs source /run/source
                    truncate -s 4M disk.img; mkfs.ext4 -q -O ^has_journal disk.img; cp disk.img snapshot.img
                    e2label disk.img {world.names["label"]}""")
    for name in ("disk", "snapshot"):
        device = world.shell(f"losetup --find --show {name}.img").strip()
        world.kept.append(os.open(device, os.O_RDONLY))
        world.shell(f"losetup --detach {device}")  # The kernel detaches it when the world ends.
        world.names[name] = device
    os.symlink(world.names["disk"], "/run/disk")


def is_alive(pid):
    """False also for a process that has only begun to exit."""
    exiting, killed = 0x4, 1 << 8
    try:
        with open(f"/proc/{pid}/status", encoding="ascii") as status, open(f"/proc/{pid}/stat", encoding="ascii") as stat:
            pending = [int(line.split()[1], 16) for line in status if line.startswith(("SigPnd", "ShdPnd"))]
            return not any(mask & killed for mask in pending) and not int(stat.read().split()[8]) & exiting
    except OSError:
        return False


def is_claimed(device):
    try:
        os.close(os.open(device, os.O_RDONLY | os.O_EXCL))
        return False
    except OSError:
        return True


def observe_mounts(world):
    devices = {world.names[name]: name for name in ("disk", "snapshot")}
    with open("/proc/self/mountinfo", encoding="utf-8") as file:
        mounts = [line.split() for line in file]
    own_run = max(index for index, each in enumerate(mounts) if each[4] == "/run")
    mounts = [each for each in mounts[own_run:] if each[4].startswith("/run/") and each[4] != "/run/source"]
    users = [name for name in sorted(os.listdir("/run")) if name.startswith("user-")]
    return {"mounts": [f"{devices.get(each[-2], 'file' if 'loop' in each[-2] else each[-2])}{each[3]} on {each[4]} {each[-3]} {each[5]}"
                       for each in mounts],
            "active": [name for device, name in devices.items() if is_claimed(device)],
            "users": [name for name in users if is_alive(os.readlink(f"/run/{name}"))],
            "files": world.shell("find /run/mnt/ /run/source -type f | sort", check=False).split()}


def user(name, directory, before=""):
    """Starts a process that works in the directory, and returns when it does."""
    return (f"[ ! -L /run/user-{name} ] && mountpoint -q {{directory}} && cd {directory} || exit; {before} "
            f"setsid sleep 600 >/dev/null 2>&1 </dev/null & ln -s $! /run/user-{name}")


def mount_left(parameters, state, changes):
    own = [mount for mount in state["mounts"] if not mount.startswith(("foreign", "snapshot/ on /run/mnt ext4 rw,nodev"))]
    return [] if "other device" in changes else own + state["active"]


DISK = {"device": "/run/disk", "directory": "/run/mnt", "fstype": "ext4"}
FILESYSTEM = Agent(
    "ocf:heartbeat:Filesystem", "filesystem", observe_mounts, build_disks, count=200, timeout=10,
    programs=("fuser", "mkfs.ext4", "modprobe"),
    actions={**LIFE, "monitor@10": 1, "monitor@20": 1},
    ordinary=[DISK, DISK, {**DISK, "device": "-L {label}"}, {**DISK, "directory": "/run/top/link/mnt", "options": "noatime"},
              {**DISK, "device": "tmpfs", "fstype": "tmpfs"}, {**DISK, "device": "/run/source", "fstype": "none", "options": "bind"}],
    values={"device": ["LABEL={label}", "/run/missing", "/run/disk "], "directory": ["/run/mnt/", "/run/my files"], "fstype": ["", "nofs"],
            "options": ["ro", "nonsense"], "term_signals": ["HUP", "INT TERM", "15"], "kill_signals": ["9", "QUIT KILL"],
            "force_unmount": ["move", "safe,move", "False", "always"], "statusfile_prefix": ["status-"], "signal_delay": ["0", "2", "0.1"]},
    fixed=("signal_delay",), metas=[{}, {"clone": "0", "clone-max": "2"}],
    changes={"link moved": "ln -sfn {snapshot} /run/disk", "link removed": "rm /run/disk",
             "parent moved": "ln -sfn /run/other /run/top/link",
             "unmounted": "umount {directory}", "detached": user("late", "{directory}") + "; cd /; umount --lazy {directory}",
             "stacked": "mountpoint -q {directory} && mount -t tmpfs foreign {directory}",
             "mounted below": "mountpoint -q {directory} && mkdir {directory}/below && mount -t tmpfs foreign {directory}/below",
             "bound elsewhere": "findmnt -S {disk} {directory} >/dev/null && mkdir /run/bound && mount --bind {directory} /run/bound",
             "other device": "mkdir -p {directory}; mountpoint -q {directory} || mount -o nodev {snapshot} {directory}",
             "busy": user("plain", "{directory}"), "busy again": user("second", "{directory}"),
             "stubborn": user("stubborn", "{directory}", "trap '' TERM;"), "source busy": user("outside", "/run/source")},
    leftover=mount_left,
    differences=[
        Difference("A mount stays the resource's if", lambda d: d.has("link moved", "link removed", "parent moved") and d.has_started
                   and (d.ours == OK and not d.is_of("stop")
                        or d.is_of("stop") and len(d.our_state["mounts"]) < len(d.their_state["mounts"]))),
        Difference("If another device is mounted on the mount point",
                   lambda d: d.has("stacked", "other device")
                   and ("instead of" in d.reason or "on top of" in d.reason or d.is_of("stop") and d.ours == OK)),
        Difference("A probe also accepts an unknown mount whose filesystem has the UUID",
                   lambda d: d.has("other device") and not d.has_started and d.is_of("probe", "monitor") and d.ours == OK, is_final=True),
        Difference("A device given as `UUID=` or `LABEL=`",
                   lambda d: d.parameters["device"].startswith("LABEL=") and "LABEL=" in d.their_reason),
        Difference("After a lazy unmount",
                   lambda d: d.has("detached") and d.their_state["active"] and (d.ours == FAILED or not d.our_state["active"])),
    ])

SYMLINK = Agent(
    "ocf:heartbeat:symlink", "symlink",
    observe=lambda world: {"files": sorted(world.shell("find /run/s -mindepth 1 -printf '%P %y %l\\n'").splitlines())},
    build=lambda world: world.shell("mkdir -p /run/s/one /run/s/two; cd /run/s; ln -s one dir; echo data >target"),
    ordinary=[{"link": "/run/s/dir/link", "target": "/run/s/target"},
              {"link": "/run/s/link", "target": "/run/s/target", "backup_suffix": ".old"}],
    values={"link": ["/run/s/missing/link", "/run/s//link", "/run/s/a b"],
            "target": ["/run/s/missing", "/run/s/two/", "target", "/run/s/dir/../target"],
            "backup_suffix": [".old", "~"]},
    changes={"removed": "rm {link}", "replaced by a file": "rm -f {link}; echo own >{link}",
             "replaced by a directory": "rm -f {link}; mkdir {link}",
             "redirected": "ln -sfn /etc/passwd {link}", "dangling": "ln -sfn /run/nothing {link}", "target removed": "rm /run/s/target",
             "directory moved": "ln -sfn two /run/s/dir"},
    leftover=lambda parameters, state, changes: [line for line in state["files"] if line.endswith(f" l {parameters['target']}")],
    differences=[
        Difference("a stop removes the link from its original directory",
                   lambda d: d.has("directory moved")
                   and (d.ours == FAILED if d.is_of("probe") else d.is_of("start", "stop") and d.ours == OK)),
        Difference("a stop succeeds and leaves that file alone", lambda d: d.is_of("stop") and d.answers(OK, NOT_INSTALLED)),
        Difference("If the link cannot be created", lambda d: d.is_of("start") and d.answers(FAILED, NOT_RUNNING)),
        Difference("also applies to a link whose target is missing", lambda d: d.has("dangling") and d.is_of("start") and d.ours == OK)])

STORAGE_AGENTS = [FILESYSTEM, SYMLINK]
