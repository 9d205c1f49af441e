#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The web page of one host with its real gate, from a build folder: one_host.py BUILD_FOLDER [PAGE_FOLDER].

tests/lab/nightly/web_ui.py has the full test on booted hosts. Exit 77 if there is no browser.
"""

import os
import signal
import sys

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, f"{HERE}/../component/gate"]
from gate_process import GateProcess  # noqa: E402


def late_plans(gate, browser):
    """Whoever has turned to another change never sees, or does, the plan of the one before."""
    browser.go("resource/A")
    os.kill(gate.daemon.pid, signal.SIGSTOP)
    for button in ("Enable", "Clean up"):
        browser.press(button)
        browser.wait_text("Dry run in progress", selector="dialog[open]")
        if button == "Enable":
            browser.press("Cancel", "dialog button")
    os.kill(gate.daemon.pid, signal.SIGCONT)
    browser.wait_text("No resource would start, stop or move", selector="dialog[open] .plan")
    browser.wait_text("resource cleanup A", selector="dialog[open] code")
    browser.press("Cancel", "dialog button")


def what_stays_keeps_the_focus(browser):
    """Sections come and go above a table in which somebody moves by keyboard."""
    kept = browser.driver.execute_async_script("""
        const done = arguments[0];
        import('/dom.js').then(({ h, show }) => {
          const place = document.body.appendChild(document.createElement('div'));
          const section = (key) => h('section', { key }, h('button', {}, key || 'table'));
          show(place, section('wants'), section('doing'), section(null));
          const button = place.lastChild.firstChild;
          button.focus();
          show(place, section('doing'), section(null));
          show(place, section(null));
          show(place, section('wants'), section(null));
          done(document.activeElement === button && place.children.length === 2);
          place.remove();
        });""")
    if not kept:
        raise PageError("the focus is lost")


def a_button_keeps_its_action(gate, browser):
    """Other buttons appear and disappear while one has the focus. Only a toggle changes its text."""
    browser.go("resource/A")
    for button, command, then in (("Enable", "enable", "Disable"), ("Clean up", "disable", "Clean up")):
        browser.tab_to(button)
        gate.mainstay("resource", command, "A", "--wait")
        browser.wait("the new buttons", lambda: ("Restart" in browser.text(".heading")) == (command == "enable"))
        if browser.focused() != then:
            raise PageError(f"the focus has moved from '{button}' to '{browser.focused()}'")


def every_view_renders(browser):
    for view, text in (("what-if?node=node1&event=standby", "No resource would"), ("constraints", "No constraints"),
                       ("fencing", "Without levels"), ("properties", "batch-limit"), ("configuration", "Download"),
                       ("node/node1", "Start standby"), ("resource/A?tab=Operations", "monitor")):
        browser.go(view)
        browser.wait_text(text)


def odd_addresses(browser):
    for address in ("#%", "#constructor", "#resource/%3Cb%3Enone%3C%2Fb%3E"):
        browser.driver.execute_script("location.hash = arguments[0]", address)
        browser.wait_text("<b>none</b>" if "resource" in address else "Recent incidents")
    browser.driver.execute_script("document.querySelector('.skip').click()")
    browser.wait_text("<b>none</b>")


def another_window_logs_out(gate, browser):
    browser.driver.execute_async_script("fetch('/api/v1/session', { method: 'DELETE' }).then(arguments[0])")
    gate.mainstay("property", "set", "batch-limit=8")
    browser.wait_text("Log in", "Password")


def tell(gate, browser):
    gate.mainstay("property", "set", "stonith-enabled=false")
    browser.log_in(gate.url, gate.user, gate.password)
    browser.wait_text("No resources are configured")

    browser.press("Create resource")
    browser.type("Search", "heartbeat dummy")
    browser.press("ocf:heartbeat:Dummy")
    browser.submit({"Name": "A", "state": gate.path("A.state")})
    browser.apply("A would be started")
    browser.wait_text("A runs on node1")

    browser.press("Disable")
    browser.wait_text("A would be stopped", selector="dialog[open] .plan")
    gate.mainstay("property", "set", "batch-limit=7")  # somebody else is faster
    browser.press("Apply")
    browser.wait_text("Your change was not applied", selector="dialog[open] [role=alert]")
    browser.wait_text("A would be stopped", selector="dialog[open] .plan")
    browser.press("Apply")
    browser.wait_text("disabled")

    browser.press("Overview", "nav a")
    browser.wait_text("All resources are disabled", selector=".health")

    late_plans(gate, browser)
    what_stays_keeps_the_focus(browser)
    a_button_keeps_its_action(gate, browser)
    every_view_renders(browser)
    odd_addresses(browser)
    another_window_logs_out(gate, browser)

    refused = [each for each in browser.complaints() if "status of 4" not in each]
    if refused:
        raise PageError(f"the browser complains: {refused}")


if __name__ == "__main__":
    try:
        from browser import Browser, PageError, isolate_network, missing
    except ImportError as lacking:
        print(f"skipped: {lacking}: packaging/install-deps test")
        sys.exit(77)
    if missing():
        print(f"skipped: no {missing()}: packaging/install-deps test")
        sys.exit(77)
    isolate_network()
    with GateProcess(sys.argv[1], page=(sys.argv[2:] or [None])[0]) as started, Browser({}) as window:
        tell(started, window)
