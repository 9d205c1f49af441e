# SPDX-License-Identifier: Apache-2.0
"""Observes what scripts can rely on in one version of mainstay. The result is a set of facts, each one line of text."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import shlex
import ssl
import subprocess

from api_reference_test import CIB, JOURNALCTL
from cpp_source import branches, split, text_of, tokens_of
from gate.gate_process import GateProcess

HERE = pathlib.Path(__file__).resolve().parent
# A version that lacks a command or an option exits with one of these. That is no promise, because additions are allowed.
USAGE_ERRORS = (2, 64)
TYPES = {dict: "object", list: "array", str: "string", bool: "boolean", int: "number", float: "number", type(None): "null"}


def lines_of(path):
    return [line for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]


def scenario():
    """Maps each section of scenario.txt to its lines."""
    sections = {}
    for line in lines_of(HERE / "scenario.txt"):
        if line.startswith("["):
            section = sections[line.strip("[]")] = []
        else:
            section.append(line)
    return sections


def shape(value, path="."):
    yield f"{path} {TYPES[type(value)]}"
    if isinstance(value, dict):
        for key, child in value.items():
            yield from shape(child, f"{path.rstrip('.')}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from shape(item, path + "[]")


def json_facts(subject, text):
    with contextlib.suppress(ValueError):
        yield from (f"json {subject} => {key}" for key in shape(json.loads(text)))


def command_facts(gate, section, line):
    """A line that begins with ! is meant to fail. Any other line gives facts only if it succeeds."""
    command = line.removeprefix("! ")
    words = [word.replace("@", gate.path("")) for word in shlex.split(command)]
    environment = gate.environment
    if section == "file":
        gate.write("cib.xml", (HERE / "cib.xml").read_text(encoding="utf-8"))
    if section in ("file", "failures"):
        environment = {**environment, "CIB_file": gate.path("cib.xml")}
        words[1:1] = ["-f", gate.path("cib.xml")] if words[0] == "mainstay" else []
    result = subprocess.run(words, executable=gate.program("mainstay"), env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                            text=True, timeout=120, check=False)
    is_usage_error = result.returncode in USAGE_ERRORS and not result.stdout and section != "usage"
    if (result.returncode == 0 or command != line) and not is_usage_error:
        yield f"exit {section}: {command} => {result.returncode}"
        yield from json_facts(f"{section}: {command}", result.stdout if "json" in command else "")


def request_facts(gate, lines):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    headers = {"Origin": f"https://127.0.0.1:{gate.port}", "Content-Type": "application/json"}
    for line in lines:
        request = line.removeprefix("! ")
        method, path, *body = request.replace("$USER", gate.user).replace("$PASSWORD", gate.password).split(" ", 2)
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", gate.port, timeout=60, context=context)) as connection:
            connection.request(method, "/api/v1" + path, body[0] if body else None, headers)
            response = connection.getresponse()
            if cookie := response.getheader("Set-Cookie"):
                headers["Cookie"] = cookie.split(";")[0]
            media_type = response.getheader("Content-Type").split(";")[0]
            if response.status == 200 or request != line:
                yield f"route {request} => {response.status} {media_type}"
                yield from json_facts(request, response.read() if media_type == "application/json" else "")


def metric_facts(gate):
    text = subprocess.run([gate.program("mainstay-metrics")], env=gate.environment, input="GET /metrics HTTP/1.1\r\n\r\n",
                          capture_output=True, text=True, timeout=60, check=True).stdout
    # Whether corosync responds depends on the machine. source_facts() has the names of its metrics.
    text = re.sub(r"(?m)^.*ha_cluster_corosync_.*$", "", text)
    yield from (f"metric {name} => type {kind}" for name, kind in re.findall(r"(?m)^# TYPE (\w+) (\w+)", text))
    for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\} ", text):
        yield from (f"metric {name} => label {label}" for label in re.findall(r'(\w+)="(?:\\.|[^"\\])*"', labels))


def program_facts(build):
    """Runs the scenario with a standalone daemon. `build` has the layout of a build directory."""
    sections = scenario()
    node = GateProcess(build)
    node.write("journalctl", JOURNALCTL.format(log=node.path("log")), 0o700)
    node.environment["PATH"] = node.path("") + os.pathsep + os.environ["PATH"]
    with node:
        for section in ("usage", "file", "failures", "daemon"):
            node.write("cib.xml", CIB)
            for line in sections[section]:
                if section == "daemon" and "agent list" in line:
                    node.wait_for_plugin_builds()
                yield from command_facts(node, section, line)
        yield from request_facts(node, sections["requests"])
        yield from metric_facts(node)


def schema_facts(name, schema, path="."):
    if "$ref" in schema:
        yield f"schema {name} => {path} {schema['$ref'].rsplit('/', 1)[1]}"
        return
    kinds = schema.get("type", [])
    yield f"schema {name} => {path} {kinds if isinstance(kinds, str) else ' or '.join(kinds)}"
    yield from (f"schema {name} => {path} value {value}" for value in schema.get("enum", ()))
    yield from (f"schema {name} => {path} requires {key}" for key in schema.get("required", ()))
    for key, child in schema.get("properties", {}).items():
        yield from schema_facts(name, child, f"{path.rstrip('.')}.{key}")
    if "items" in schema:
        yield from schema_facts(name, schema["items"], path + "[]")


def logged_events(source):
    tokens = tokens_of(source)
    for at, token in enumerate(tokens[:-1]):
        if (token, tokens[at + 1]) in (("log", "("), ("note", "("), ("Log", "{")):
            arguments = split(tokens[at + 2:], (",",))
            if len(arguments) >= 3 and "LogLevel" in arguments[0]:
                yield from filter(re.compile(r"\w+").fullmatch, (text_of(event, source) for event in branches(arguments[1])))


def source_facts(root):
    """What no single run can show. api_reference_test.py compares openapi.json with the programs."""
    for path in (root / "core/metrics").glob("*.cpp"):
        yield from (f"metric {name} => exists" for name in re.findall(r'"((?:mainstay|ha_cluster)_\w+)"', path.read_text(encoding="utf-8")))
    api = json.loads((root / "docs/reference/openapi.json").read_text(encoding="utf-8"))
    yield from (f"route {method.upper()} {path} => exists" for path, item in api["paths"].items() for method in item)
    for name, schema in api["components"]["schemas"].items():
        yield from schema_facts(name, schema)
    for path in (path for top in ("core", "plugins", "ocf-compat") for path in (root / top).rglob("*") if path.suffix in (".cpp", ".h")):
        if "LogLevel" in (source := path.read_text(encoding="utf-8")):
            yield from (f"event {event} => exists" for event in logged_events(source))
