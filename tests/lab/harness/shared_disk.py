# SPDX-License-Identifier: Apache-2.0
"""One block device that all hosts of a lab see, as of a storage network."""

import os

from . import files
from .errors import CannotRun, LabError
from .process import call

DISK = "/dev/shared-disk"


class SharedDisk:
    """A file as a block device, which goes with the last process that has it open."""

    def __init__(self, lab, megabytes=4):
        path = f"{lab.folder}/disk"
        with open(path, "wb") as file:
            file.truncate(megabytes << 20)
        try:
            self._device = call("losetup", "--find", "--show", path).out.strip()
        except LabError as error:
            raise CannotRun(f"no loop device: {error}") from error
        self._open = os.open(self._device, os.O_RDONLY)
        call("losetup", "--detach", self._device)
        self._number = os.stat(self._device).st_rdev

    def plug_into(self, host):
        number = f"{os.major(self._number)}:{os.minor(self._number)}"
        files.write(host.root, "/etc/tmpfiles.d/shared-disk.conf", f"b {DISK} 0600 root root - {number}\n")

    def close(self):
        os.close(self._open)
