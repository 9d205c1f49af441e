# SPDX-License-Identifier: Apache-2.0
"""axe-core, which finds what keeps people from using a page: fetched by npm where there is one, never part of the product."""

import hashlib
import os
import shutil
import subprocess
import tarfile
import tempfile

VERSION = "4.14.2"
SHA256 = "4f9b0b180ddb9182920e95d5ae9cf1c4d55b71b9ceacf1d1cf42b06b13de7e34"
GRAVE = ("serious", "critical")


def load(folder):
    """Its text, kept in `folder`; None, and said aloud, where it cannot be had. A file with another checksum is an error."""
    path = f"{folder}/axe-core-{VERSION}.js"
    if not os.path.exists(path) and not _fetch(path):
        return None
    with open(path, "rb") as file:
        content = file.read()
    if hashlib.sha256(content).hexdigest() != SHA256:
        raise ValueError(f"{path} is not axe-core {VERSION}: remove it")
    return content.decode()


def _fetch(path):
    if shutil.which("npm") is None:
        print("-- skipped: no npm to fetch axe-core with", flush=True)
        return False
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        try:
            subprocess.run(["npm", "pack", "--silent", f"axe-core@{VERSION}"], cwd=folder, check=True, capture_output=True, timeout=60)
            with tarfile.open(f"{folder}/axe-core-{VERSION}.tgz") as archive, open(path + ".part", "wb") as file:
                shutil.copyfileobj(archive.extractfile("package/axe.min.js"), file)
        except (OSError, subprocess.SubprocessError) as error:
            print(f"-- skipped: axe-core {VERSION} cannot be fetched: {error}", flush=True)
            return False
    os.replace(path + ".part", path)
    return True


def faults(driver, source):
    """What it finds grave on the page as it is shown now."""
    if not driver.execute_script("return 'axe' in window"):
        driver.execute_script(source)
    found = driver.execute_async_script("const done = arguments[0]; axe.run().then((result) => done(result.violations))")
    return [f"{each['id']} ({each['impact']}): {node['target']}: {node['failureSummary']}"
            for each in found if each["impact"] in GRAVE for node in each["nodes"]]
