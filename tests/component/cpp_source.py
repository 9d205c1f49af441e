# SPDX-License-Identifier: Apache-2.0
"""Reads message texts from C++ sources, for the tests that generate reference pages. It works on tokens and requires no build."""
import itertools
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
VARIABLE = "…"
OPENING, CLOSING = ("(", "{", "["), (")", "}", "]")
# A conditional part of a message with at least this many words gives a message of its own. A shorter one is a variable part.
WORDS_OF_A_VARIANT = 5

LITERAL = r'"(?:\\.|[^"\\\n])*"'
TOKEN = re.compile(rf"""R"(\w*)\(.*?\)\1"|//[^\n]*|/\*.*?\*/|{LITERAL}|(?<!\w)'(?:\\.|[^'\\\n])+'|::|\w+|\S""", re.S)


def tokens_of(source):
    """The tokens of a source text, without its comments."""
    return [match.group() for match in TOKEN.finditer(source) if not match.group().startswith(("//", "/*"))]


def split(tokens, separators):
    """Splits at the separators outside brackets, and stops at the first bracket that closes the list."""
    parts, depth = [[]], 0
    for token in tokens:
        depth += (token in OPENING) - (token in CLOSING)
        if depth < 0:
            break
        if depth == 0 and token in separators:
            parts.append([])
        else:
            parts[-1].append(token)
    return parts


def enclosed(tokens, at):
    """The tokens between the bracket at the position and its counterpart."""
    return split(itertools.islice(tokens, at + 1, None), ())[0]


def branches(tokens):
    """The possible values of `a ? b : c ? d : e`, or the expression itself."""
    return [split(part, ("?",))[-1] for part in split(tokens, (":",))]


def text_of(tokens, source):
    """The constant text of a concatenation, with an ellipsis for each variable part."""
    text = ""
    for term in split(tokens, ("+",)):
        if len(term) == 1 and (constant := re.search(rf"constexpr [^=;]*\b{re.escape(term[0])} =\s*((?:{LITERAL}\s*)+);", source)):
            term = re.findall(LITERAL, constant.group(1))
        is_literal = all(token.startswith('"') for token in term)
        text += re.sub(r"\\(.)", unescaped, "".join(token[1:-1] for token in term)) if is_literal else VARIABLE
    return text


def unescaped(match):
    return " " if match.group(1) in "nt" else match.group(1)


def term_variants(term, source):
    """The texts of one operand of a concatenation."""
    for prefix in ([], ["std", "::", "string"], ["formatted"]):
        if term[:len(prefix) + 1] == prefix + ["("] and len(inner := enclosed(term, len(prefix))) == len(term) - len(prefix) - 2:
            texts = variants(split(inner, (",",))[0], source)
            if prefix == ["formatted"]:
                return [re.sub(r"\{\{|\}\}|\{[^{}]*\}", lambda field: field[0][0] if field[0] in ("{{", "}}") else VARIABLE, text)
                        for text in texts]
            return texts if len(texts) == 1 or any(len(text.split()) >= WORDS_OF_A_VARIANT for text in texts) else [VARIABLE]
    return [text_of(term, source)]


def variants(tokens, source):
    """The texts that an expression can have. It may consist of literals, constants, `+`, `?:` and formatted()."""
    return ["".join(texts) for branch in branches(tokens)
            for texts in itertools.product(*(term_variants(term, source) for term in split(branch, ("+",))))]


def messages(tokens, source):
    """The variants of an expression that have constant words, each on one line."""
    texts = (re.sub(f"{VARIABLE}+", VARIABLE, " ".join(text.split())) for text in variants(tokens, source))
    return [text for text in texts if re.search("[A-Za-z]{2}", text)]


def calls(tokens, names):
    """Yields (name, arguments) for each call of a function with one of the names."""
    for at, token in enumerate(tokens[:-1]):
        if token in names and tokens[at + 1] == "(":
            yield token, split(enclosed(tokens, at + 1), (",",))


def all_messages(tokens, source):
    """Yields the messages of every string expression in a piece of code, except in log calls."""
    for part in split(tokens, (";", ",", "=", "?", ":", "return")):
        found = messages(part, source) if any('"' in token for token in part) else []
        yield from found
        at = 0
        while not found and at < len(part):
            if part[at] in OPENING:
                inner = enclosed(part, at)
                if inner[:1] != ["LogLevel"]:
                    yield from all_messages(inner, source)
                at += len(inner)
            at += 1


def body_of(tokens, name):
    """The tokens of the body of a function."""
    for at, token in enumerate(tokens[:-1]):
        if (token, tokens[at + 1]) == (name, "("):
            end = at + len(enclosed(tokens, at + 1)) + 3
            end += tokens[end] == "const"
            if tokens[end] == "{":
                return enclosed(tokens, end)
    raise LookupError(f"'{name}' is not defined. If it was renamed or moved, update the list of sources in the test")


def code(text):
    """The text as a Markdown code span."""
    return f"`` {text} ``" if "`" in text else f"`{text}`"
