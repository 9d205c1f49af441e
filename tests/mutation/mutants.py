# SPDX-License-Identifier: Apache-2.0
"""Finds the places at which a C++ source can be mutated, and rewrites it so that each mutant can be selected at run time.

The sources are formatted by clang-format, so patterns suffice: a binary operator has a space on both sides, and a template's bracket has
not."""
import collections
import dataclasses
import hashlib
import re
from collections.abc import Iterator

TEXTS = re.compile(r"""R"\(.*?\)"|//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])'|^#[^\n]*""", re.S | re.M)
# Log lines and assertions decide nothing, and constants are computed by the compiler.
EXCLUDED_STATEMENT = re.compile(r"(?<![\w.])(?:log|(?:node_\.)?note|flush_log|MAINSTAY_CHECK|static_assert)\(|(?<!if )\bconstexpr ")
EXCLUDED_FUNCTION = re.compile(r"\(Invariants& invariants\b[^;{]*\{")
CONDITION = re.compile(r"\b(?:if|while) \(")
DECLARATION = re.compile(r"(?:const )?[\w:<>]+[*&]* \w+ =")
COMPARISON = re.compile(r"(?<= )(?:==|!=|<=|>=|<|>)(?=\s)")
OPERAND_BEGINS_AFTER = re.compile(r"(?:[,;?]|\s:|&&|\|\||\s=|\breturn)\s$")
OPERAND_ENDS_AT = re.compile(r"[,;]|\s+(?:\?|:\s|&&|\|\|)")
STATEMENT = re.compile(r"[;{}]\s*\n +((?:return|continue);|(?:\+\+|--|\*)?[A-Za-z_][\w:]*(?:<\w+>)?(?:[(\[.]|->| [-+|]?=\s))")
BLOCK = re.compile(r"(?:[)\]]|\b(?:const|else|do|try|mutable|override)|-> [\w:<>&]+) \{$")
WITH_BOUNDARY_MOVED = {"<": "less", "<=": "at_most", ">": "greater", ">=": "at_least"}


@dataclasses.dataclass(frozen=True)
class Site:
    operator: str  # negate, compare or drop
    begin: int
    end: int
    symbol: tuple[int, int] = (0, 0)  # of a comparison


@dataclasses.dataclass(frozen=True)
class Mutant:
    name: str  # does not change with other lines of the source
    path: str
    line: int
    text: str
    site: Site


def closing(code: str, at: int, ends: str = "") -> int:
    """The position of the bracket that closes the innermost one before `at`, or of the first of `ends` outside other brackets."""
    depth = 0
    while depth > 0 or code[at] not in ")]}" + ends:
        depth += (code[at] in "([{") - (code[at] in ")]}")
        at += 1
    return at


def opening(code: str, at: int) -> int:
    """The position of the innermost bracket that is open at `at`, or -1."""
    depth = 0
    while (at := at - 1) >= 0 and (depth > 0 or code[at] not in "([{"):
        depth += (code[at] in ")]}") - (code[at] in "([{")
    return at


def conditions(code: str) -> Iterator[Site]:
    for match in CONDITION.finditer(code):
        end = closing(code, match.end())
        initializer = closing(code, match.end(), ";")
        begin = match.end() if initializer == end else initializer + 1
        if not DECLARATION.match(code, begin):
            yield Site("negate", begin, end)


def comparisons(code: str) -> Iterator[Site]:
    for match in COMPARISON.finditer(code):
        begin, end = match.start() - 1, match.end()
        while code[begin - 1] not in "([{" and not OPERAND_BEGINS_AFTER.search(code[max(begin - 8, 0):begin]):
            begin = opening(code, begin - 1) if code[begin - 1] in ")]}" else begin - 1
        while code[end] not in ")]}" and not OPERAND_ENDS_AT.match(code, end):
            end = closing(code, end + 1) + 1 if code[end] in "([{" else end + 1
        operands = (code[begin:match.start()].replace("->", ""), code[match.end():end].replace("->", ""))
        if all(operand.count("<") == operand.count(">") for operand in operands):  # Otherwise a template's comma has ended one.
            yield Site("compare", begin, end, match.span())


def statements(code: str) -> Iterator[Site]:
    at = 0
    while match := STATEMENT.search(code, at):
        at = match.start(1)
        block = opening(code, at)
        if BLOCK.search(code[max(block - 60, 0):block + 1]):
            yield Site("drop", at, closing(code, at, ";") + 1)


def find(path: str, source: str, seed: int) -> list[Mutant]:
    code = TEXTS.sub(lambda match: re.sub(r"[^\n]", "_" if match[0][0] in "R\"'" else " ", match[0]), source)
    excluded = [(match.start(), closing(code, match.start(), ";")) for match in EXCLUDED_STATEMENT.finditer(code)]
    excluded += [(match.end(), closing(code, match.end())) for match in EXCLUDED_FUNCTION.finditer(code)]
    found = []
    seen: collections.Counter[str] = collections.Counter()
    for site in sorted([*conditions(code), *comparisons(code), *statements(code)], key=lambda site: site.begin):
        if not any(begin <= site.begin <= end for begin, end in excluded):
            text = site.operator + " " + " ".join(source[site.begin:site.end].split())
            seen[text] += 1
            name = hashlib.sha256(f"{seed} {path} {text} {seen[text]}".encode()).hexdigest()[:8]
            found.append(Mutant(name, path, code.count("\n", 0, site.begin) + 1, text, site))
    return found


def rewritten(source: str, sites: dict[int, Site]) -> str:
    """`sites` are by the numbers that select them; see mutant.h."""
    edits = []  # (position, order at that position, end of the replaced text, new text)
    for number, site in sites.items():
        length = 2 * (site.end - site.begin) + (site.operator != "compare")
        symbol = source[slice(*site.symbol)]
        if site.operator == "drop":
            before, after = f"if (!::mutant::is_selected({number})) {{ ", " }"
        elif symbol in WITH_BOUNDARY_MOVED:
            before, after = f"::mutant::{WITH_BOUNDARY_MOVED[symbol]}({number}, ", ")"
            edits.append((site.symbol[0], 0, site.symbol[1], ","))
        else:
            before, after = f"(::mutant::is_selected({number}) != static_cast<bool>(", "))"
        edits += [(site.begin, -length, site.begin, before), (site.end, length, site.end, after)]
    for begin, _, end, text in sorted(edits, reverse=True):
        source = source[:begin] + text + source[end:]
    return '#include "tests/mutation/mutant.h"\n#line 1\n' + source
