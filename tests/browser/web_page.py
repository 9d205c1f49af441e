#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The web page of a cluster of two booted hosts, in Debian's Chromium: what people do with it, by its buttons and fields.

Exit 0 only if every step held, 77 if this machine cannot boot hosts or has no browser. `--pictures DIR` keeps those of the manual.
"""

import os
import sys
import time

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, f"{HERE}/../lab"]
from harness.events import journal_since  # noqa: E402
from harness.errors import LabError  # noqa: E402
from harness.running import ROOT, run_lab, script_options  # noqa: E402

PASSWORD = "correct horse"
ADDRESS = "192.168.56.10"
HOSTS = {"node1": "192.168.56.1", "node2": "192.168.56.2"}
# What the browser itself calls an error where the page only asks too early, or is refused as it should be.
EXPECTED = ("status of 401", "status of 409", "status of 412", "ERR_CONNECTION", "ERR_EMPTY_RESPONSE", "ERR_INCOMPLETE")


class Page:
    """The steps, on windows that are open already."""

    def __init__(self, lab, admin, axe_source, pictures=None):
        self.lab, self.admin, self.axe, self.pictures = lab, admin, axe_source, pictures

    def log_in(self, browser, host, wrong_first=False):
        self.admin.chapter(f"Log in through {host}")
        browser.open(f"https://{host}:2224/")
        if wrong_first:
            browser.type("Password", "wrong")
            browser.press("Log in")
            browser.wait("refused", lambda: browser.text(".notice"))
            self.admin.say(f"a wrong password: {browser.text('.notice')}")
            self.check(browser, "the login")
        browser.type("User", "hacluster")
        browser.type("Password", PASSWORD)
        browser.press("Log in")
        browser.wait_text("Recent events")
        self.admin.say(f"it says: {browser.text('.verdict [role=status]')}")
        # Both hosts log that they have joined. Later events push that out of the list.
        browser.wait_text("node1 and node2" if wrong_first else "Web started on", selector=".events")

    def create(self, browser, name, agent, parameters, shows):
        self.admin.chapter(f"Create {name} from nothing")
        browser.press("Setup", "nav a")
        browser.press("Create a resource")
        browser.type("Agent", agent)
        browser.press("Next")
        browser.type("Name", name)
        for parameter, value in parameters.items():
            browser.type(parameter, value)
        browser.type("Group", "site")
        self.check(browser, f"the form of {agent}")
        browser.press("Preview…")
        self.do_it(browser, shows)
        browser.wait_text(name, "started on")

    def do_it(self, browser, *expected):
        """Reads the plan, then lets it be done."""
        browser.wait("a plan", lambda: browser.text("dialog[open] .plan"))
        plan = browser.text("dialog[open] .plan")
        self.admin.claim(all(part in plan for part in expected), f"the plan: {plan}")
        browser.press("Apply")
        browser.wait("done", lambda: browser.text("#told").startswith("Done"))

    def failure(self, browser):
        self.admin.chapter("A failure appears")
        browser.press("Overview", "nav a")
        browser.wait_text("4 resources running", selector=".verdict")
        begin = time.time()
        host = self.lab.hosts["node1" if "started" in browser.text(".map tr:last-child td:nth-child(2)") else "node2"]
        host.run("systemctl kill --signal=SIGKILL apache2")
        seen = browser.wait_text(f"monitor failed on {host.name}")
        failed, _ = journal_since(host, begin, "event=action_failed")
        self.admin.say(f"on the page {seen - failed:.2f} s after mainstayd knew of it, {seen - begin:.2f} s after apache was killed")
        self.picture(browser, "failure")
        self.check(browser, "a failure")
        browser.press("resource cleanup Web")
        self.do_it(browser)
        browser.wait("nothing left to look at", lambda: "Problems" not in browser.text())

    def standby(self, browser):
        self.admin.chapter("Plan a standby, and do it")
        here = self.active()
        other = "node2" if here == "node1" else "node1"
        browser.press("Overview", "nav a")
        browser.press(here, ".map a")
        browser.press("Standby")
        browser.wait("a plan", lambda: browser.text("dialog[open] .plan"))
        self.picture(browser, "plan")
        self.check(browser, "a plan")
        self.do_it(browser, "VIP", f"{here} is in standby")
        browser.press("Overview", "nav a")
        # The other host's fence device may run only on the host in standby.
        browser.wait("both to be on the other host",
                     lambda: self.active(browser) == other and f"ipmi-{other} is down." in browser.text(".verdict"))
        browser.press(here, ".map a")
        browser.press("End standby")
        self.do_it(browser)
        browser.wait("the end of standby", lambda: "End standby" not in browser.text())

    def keyboard(self, browser):
        self.admin.chapter("The same by keyboard alone, until nearly done")
        browser.press("Overview", "nav a")
        browser.tab_to("node1")
        browser.keys(Keys.ENTER)
        browser.wait_text("You are connected to this node")
        browser.tab_to("Standby")
        browser.keys(Keys.ENTER)
        browser.wait("a plan", lambda: browser.text("dialog[open] .plan"))
        browser.tab_to("Apply")
        browser.keys(Keys.ESCAPE)
        browser.wait("the dialog to be closed", lambda: not browser.text("dialog[open]"))
        self.admin.claim(browser.focused() == "Standby", "the focus is where it was")

    def move(self, browser):
        self.admin.chapter("Move it back")
        here = self.active()
        other = "node2" if here == "node1" else "node1"
        browser.press("Overview", "nav a")
        browser.press("VIP")
        browser.press(f"Move site to {other}")
        self.do_it(browser, other)
        browser.press("Overview", "nav a")
        browser.wait("both to be moved", lambda: self.active(browser) == other)
        self.admin.type_until(other, "ip -brief -4 addr show eth1", expect=ADDRESS.replace(".", r"\."))

    def two_people(self, one, two):
        self.admin.chapter("Two people at once")
        for browser, button in ((one, "Disable"), (two, "Ban site from " + self.active())):
            browser.press("Overview", "nav a")
            browser.press("Web")
            browser.press(button)
            browser.wait("a plan", lambda browser=browser: browser.text("dialog[open] .plan"))
        one.press("Apply")
        one.wait("done", lambda: one.text("#told").startswith("Done"))
        two.press("Apply")
        two.wait_text("Your change was not applied", selector="dialog[open] [role=alert]")
        self.admin.say(f"the second one is told: {two.text('dialog[open] [role=alert]')}")
        self.picture(two, "conflict")
        two.wait("a new plan", lambda: two.text("dialog[open] .plan"))
        two.press("Cancel")
        one.press("Enable")
        self.do_it(one)
        two.press("Overview", "nav a")
        two.wait_text("4 resources running", selector=".verdict")

    def silence(self, browser):
        self.admin.chapter("The host that is looked through goes silent")
        browser.press("Overview", "nav a")
        self.lab.network.set_cables("node1", "down", ("eth1",))
        browser.wait_text("No response from node1", "old", selector=".verdict")
        self.admin.say(f"it says: {browser.text('.verdict')}")
        self.picture(browser, "silence")
        self.lab.network.set_cables("node1", "up", ("eth1",))
        browser.wait_text("resources running", selector=".verdict")

    def active(self, browser=None):
        """The host that has both services, as the page's table or `mainstay` says."""
        if browser is None:
            out = self.lab.hosts["node1"].run("mainstay resource status VIP 2>/dev/null || mainstay status").out
            return "node1" if "Started node1" in out else "node2"
        cells = browser.driver.execute_script("return [...document.querySelectorAll('.map tbody tr')]"
                                              ".filter((row) => !/ipmi-/.test(row.innerText))"
                                              ".map((row) => [...row.cells].findIndex((cell) => /started/.test(cell.innerText)))")
        return f"node{cells[0]}" if len(set(cells)) == 1 else None

    def check(self, browser, what):
        """Nothing keeps people from using this, and the browser has nothing to complain of."""
        complaints = [each for each in browser.complaints() if not any(part in each for part in EXPECTED)]
        if complaints:
            raise LabError(f"{what}: the browser complains: {complaints}")
        for scheme in ("dark", "light"):
            browser.prefer(scheme)
            if found := browser.faults(self.axe):
                raise LabError(f"{what}, {scheme}:\n" + "\n".join(found))

    def picture(self, browser, name):
        if self.pictures is None:
            return
        browser.wait("the message of before to be gone", lambda: not browser.text("#told"))
        for size, (width, height) in SIZES.items():
            for scheme in ("light", "dark"):
                browser.resize(width, height)
                browser.prefer(scheme)
                browser.picture(f"{self.pictures}/{name}-{size}-{scheme}.png")
        browser.resize(*SIZES["desk"])
        browser.prefer("light")


def tell(lab, admin, pictures, everything):
    source = axe.load(f"{ROOT}/out/browser")
    lab.boot_all()
    admin.chapter("Two hosts")
    admin.type("node1", "mainstay cluster setup testcluster node1 node2 --start")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 node2 \]")
    admin.configure_fencing(["node1", "node2"])
    for name in lab.hosts:
        admin.type(name, f"echo 'hacluster:{PASSWORD}' | chpasswd && systemctl start mainstay-gate.socket")
    page = Page(lab, admin, source, pictures)
    with inside_network(lab.network.client), Browser(HOSTS) as one, Browser(HOSTS) as two:
        try:
            page.log_in(one, "node1", wrong_first=True)
            page.create(one, "VIP", "ocf:heartbeat:IPaddr2", {"ip": ADDRESS}, "VIP")
            page.create(one, "Web", "systemd:apache2", {}, "Web")
            page.failure(one)
            page.log_in(two, "node2")
            page.keyboard(one)
            page.standby(one)
            page.move(two)
            page.two_people(one, two)
            if everything:
                page.silence(one)
            page.check(one, "the end")
        except PageError as error:
            one.picture(f"{ROOT}/out/browser/one.png")
            two.picture(f"{ROOT}/out/browser/two.png")
            raise LabError(f"{error}\nThe windows: out/browser/one.png, two.png") from error


if __name__ == "__main__":
    try:
        import axe
        from browser import SIZES, Browser, Keys, PageError, inside_network, missing
    except ImportError as lacking:
        print(f"skipped: {lacking}: packaging/install-deps lab")
        sys.exit(77)
    if missing():
        print(f"skipped: no {missing()}: packaging/install-deps lab")
        sys.exit(77)

    def add_options(parser):
        parser.add_argument("--pictures", metavar="DIR", help="keep pictures of the steps")
        parser.add_argument("--all", action="store_true", help="also what takes long: a host that goes silent")

    options = script_options(__doc__.split("\n", maxsplit=1)[0], add_options)
    sys.exit(run_lab(["node1", "node2"], lambda lab, admin: tell(lab, admin, options.pictures, options.all), keep=options.keep))
