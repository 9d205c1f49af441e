# SPDX-License-Identifier: Apache-2.0
"""Debian's Chromium in the network of a lab's client, as somebody sits before it: what is seen, what is pressed."""

import contextlib
import ctypes
import os
import shutil
import subprocess
import time

import axe
from selenium import webdriver
from selenium.common.exceptions import StaleElementReferenceException, WebDriverException
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.select import Select

CLONE_NEWNET = 0x40000000
PATIENCE_S = 60
# Without these it looks for services of its maker, which no host of a lab reaches.
QUIET = ("--headless", "--disable-gpu", "--no-first-run", "--disable-background-networking", "--disable-component-update",
         "--disable-sync", "--disable-default-apps", "--disable-extensions", "--hide-scrollbars", "--ignore-certificate-errors")


SIZES = {"phone": (390, 844), "desk": (1440, 900)}
# A finger needs 44 px, a mouse 24. Links within a sentence are no targets of their own.
SMALL_TARGETS = """return [...document.querySelectorAll('button, .button, nav a, summary, input, select')]
    .filter((each) => each.checkVisibility() && each.getBoundingClientRect().height < (innerWidth < 640 ? 44 : 24))
    .map((each) => `too small to be hit: ${each.outerHTML}`)"""

# Searches the uppermost dialog, or else the page. A label leads to its field.
FIND = """const [selector, name, row] = arguments;
    const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
    const found = [...root.querySelectorAll(selector)].find((each) => each.checkVisibility() && !each.disabled
        && (each.ariaLabel ?? each.innerText).replace(/ required$| [(]\\d+[)]$/, '').trim() === name
        && (!row || each.closest('tr, li, fieldset')?.innerText.includes(row)));
    found?.scrollIntoView({block: 'center'});
    return found?.control ?? found"""


class PageError(Exception):
    """The page did not show what it should."""


def missing():
    """What this machine lacks to run a browser, or None."""
    return next((program for program in ("chromium", "chromedriver") if shutil.which(program) is None), None)


@contextlib.contextmanager
def inside_network(namespace):
    """Meanwhile this thread, and what it starts, lives in that network namespace."""
    with open("/proc/thread-self/ns/net", encoding="ascii") as home, open(f"/run/netns/{namespace}", encoding="ascii") as there:
        _enter(there)
        try:
            yield
        finally:
            _enter(home)


def isolate_network():
    """Moves this process into a new network namespace that has only loopback. Without root, it stays where it is."""
    if ctypes.CDLL(None).unshare(CLONE_NEWNET) == 0:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def _enter(namespace):
    if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), f"cannot enter the network namespace {namespace.name}")


class Browser:
    """A window of its own with cookies of its own. `hosts`: name -> address. A context manager."""

    def __init__(self, hosts, width=1440, height=900):
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which("chromium")
        for argument in QUIET + ((("--no-sandbox",)) if os.geteuid() == 0 else ()):
            options.add_argument(argument)
        if hosts:
            options.add_argument("--host-resolver-rules=" + ",".join(f"MAP {name} {address}" for name, address in hosts.items()))
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        self.driver = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
        self.resize(width, height)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.driver.quit()

    def resize(self, width, height):
        self.width = width
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                    {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600})

    def prefer(self, scheme):
        """ "light" or "dark"."""
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [
            {"name": "prefers-color-scheme", "value": scheme}, {"name": "prefers-reduced-motion", "value": "reduce"}]})

    def open(self, address):
        self.driver.get(address)

    def text(self, selector="main"):
        """What is seen of the first that matches."""
        return self.driver.execute_script("return document.querySelector(arguments[0])?.innerText ?? ''", selector)

    def wait(self, what, true, timeout=PATIENCE_S):
        """Until true() holds; looks 50 times a second. Returns when it was first seen, as time.time() counts."""
        deadline = time.monotonic() + timeout
        while True:
            try:
                if true():
                    return time.time()
            except StaleElementReferenceException:
                pass
            if time.monotonic() > deadline:
                raise PageError(f"after {timeout} s still not {what}; the page says:\n{self.text('body')}\n{self.complaints()}")
            time.sleep(0.02)

    def wait_text(self, *parts, selector="main", timeout=PATIENCE_S):
        return self.wait(f"{parts} in {selector}", lambda: all(part in self.text(selector) for part in parts), timeout)

    def _use(self, selector, name, row, action):
        def used():
            element = self.driver.execute_script(FIND, selector, name, row)
            if element:
                action(element)
            return element

        self.wait(f"'{name}' {row}", used)

    def press(self, name, selector="button, a, summary", row=""):
        """Clicks the control with this name, in the table row or list item that contains `row`."""
        self._use(selector, name, row, lambda element: element.click())

    def type(self, label, text, row=""):
        """Replaces the content of a field, or selects the option with this value."""
        def fill(field):
            if field.tag_name == "select":
                Select(field).select_by_value(text)
            else:
                field.send_keys(Keys.CONTROL, "a")
                field.send_keys(Keys.BACKSPACE, text)

        self._use("label, textarea", label, row, fill)

    def submit(self, values):
        """Fills a form by its labels, and requests the plan."""
        for label, text in values.items():
            self.type(label, text)
        self.press("Preview")

    def apply(self, *expected):
        """Applies the plan in the dialog, which must contain these texts."""
        self.wait("a plan", lambda: self.text("#dialog[open] :is(.plan, [role=alert])"))
        self.wait_text(*expected, "", selector="#dialog[open] .plan", timeout=0)
        if not self.text("#dialog[open] [role=alert]"):
            self.press("Apply")
            self.wait("a result", lambda: self.text("#toast") or self.text("#dialog[open] [role=alert]"))
        self.wait_text("Done", selector="#toast", timeout=0)

    def log_in(self, address, user, password):
        self.open(address)
        self.type("User", user)
        self.type("Password", password)
        self.press("Log in")
        self.wait("the health banner", lambda: self.text(".health"))

    def go(self, fragment):
        """Opens a view, and waits for its data."""
        self.driver.execute_async_script("""const [fragment, done] = arguments;
            addEventListener('hashchange', () => done(), {once: true});
            if (location.hash === fragment) { done(); } else { location.hash = fragment; }""", "#" + fragment)
        self.wait(f"the data of {fragment}", lambda: not self.text(".loading"))

    def rows(self, selector="main"):
        """The texts of the cells of the table rows, by the rows' keys."""
        return dict(self.driver.execute_script("""return [...document.querySelectorAll(`${arguments[0]} tbody tr`)]
            .map((row) => [row.dataset.key, [...row.cells].map((cell) => cell.innerText.trim())])""", selector))

    def keys(self, *keys):
        self.driver.switch_to.active_element.send_keys(*keys)

    def focused(self):
        return self.driver.execute_script("return document.activeElement.innerText")

    def tab_to(self, name):
        """By the tabulator, until what has this text has the focus."""
        for _ in range(100):
            if self.focused() == name:
                return
            self.keys(Keys.TAB)
        raise PageError(f"the tabulator does not lead to '{name}'")

    def complaints(self):
        """What the browser itself found wrong: scripts' errors, what the content security policy refused."""
        try:
            return [entry["message"] for entry in self.driver.get_log("browser") if entry["level"] == "SEVERE"]
        except WebDriverException:
            return []

    def faults(self, axe_source):
        """What keeps people from using the page as it is shown now."""
        found = self.driver.execute_script(SMALL_TARGETS)
        if self.driver.execute_script("return document.documentElement.scrollWidth") > self.width:
            found.append("the page is wider than the window")
        return found + (axe.faults(self.driver, axe_source) if axe_source else [])

    def check_appearance(self, name, axe_source, pictures=None):
        """Fails on any fault at either size, in the light or the dark theme. Saves screenshots in `pictures`."""
        found = []
        for size, (width, height) in SIZES.items():
            self.resize(width, height)
            for scheme in ("dark", "light"):
                self.prefer(scheme)
                self.driver.execute_script("scrollTo(0, 0)")
                found += [f"{name}, {size}, {scheme}: {fault}" for fault in self.faults(axe_source)]
                if pictures:
                    self.picture(f"{pictures}/{name}-{size}-{scheme}.png")
        if found:
            raise PageError("\n".join(found))

    def picture(self, path):
        """A PNG of the window."""
        self.driver.save_screenshot(path)
