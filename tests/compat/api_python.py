"""Reads the public API of the Python package, for api.py.

It consists of the names in `rehome.__all__` and `rehome.events`, and of the pytest fixtures.
"""
import ast
import dataclasses
import enum
import importlib
import inspect
import re
import sys
from pathlib import Path
from typing import Any, Iterator, Literal, get_args, get_origin, get_type_hints


def parameters(function: Any) -> Iterator[str]:
    """A new parameter is an addition if it is optional and does not move the others."""
    required = []
    for position, p in enumerate(inspect.signature(function).parameters.values()):
        if p.kind in (p.VAR_POSITIONAL, p.VAR_KEYWORD):
            yield "takes *" if p.kind == p.VAR_POSITIONAL else "takes **"
            continue
        where = "keyword" if p.kind == p.KEYWORD_ONLY else f"argument {position}"
        name = "" if p.kind == p.POSITIONAL_ONLY else f" {p.name}"
        yield f"takes {where}{name}" + ("" if p.default is p.empty else f"={p.default!r}")
        if p.default is p.empty:
            required.append(p)
    yield f"requires {len(required)}"


def values(hint: Any) -> list[str]:
    """Each choice of a Literal is a fact of its own, so that choices can be added."""
    if get_origin(hint) is Literal:
        return [repr(choice) for choice in get_args(hint)]
    if get_origin(hint) is list:
        return [f"list of {value}" for value in values(get_args(hint)[0])]
    if get_args(hint):
        return [value for member in get_args(hint) for value in values(member)]
    return [hint.__name__]


def assigned_attributes(kind: type) -> set[str]:
    """Returns the public attributes that methods set on `self`."""
    tree = ast.parse(inspect.getsource(kind))
    return {node.attr for node in ast.walk(tree)
            if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
            and ast.unparse(node.value) == "self" and not node.attr.startswith("_")}


def class_facts(kind: type, names: dict[str, Any]) -> Iterator[str]:
    own = [base for base in kind.__mro__ if base.__module__.startswith("rehome")]
    yield from (f"extends {name}" for name, base in names.items() if base in kind.__mro__[1:])
    yield from (f"extends {base.__name__}" for base in kind.__mro__
                if base.__module__ == "builtins" and base is not object)
    if issubclass(kind, enum.Enum):
        yield from (f"{name} = {member.value!r}" for name, member in kind.__members__.items())
        return
    if dataclasses.is_dataclass(kind):
        for name, hint in get_type_hints(kind, localns={"Call": names["rehome.Call"]}).items():
            yield from (f"field {name} can be {value}" for value in values(hint))
    else:
        yield from (f"attribute {name}" for base in own for name in assigned_attributes(base))
    # Applications create only clusters and exceptions; the other constructors are private.
    created = kind is names["rehome.Cluster"] or issubclass(kind, Exception)
    special = ["__enter__", "__exit__", "__iter__", *(["__init__"] if created else [])]
    for name in {name for base in own for name in vars(base)}:
        if name.startswith("_") and name not in special:
            continue
        member = getattr(kind, name)
        if inspect.isroutine(member):
            yield from (f"{name}() {fact}" for fact in parameters(member))
        else:
            yield f"attribute {name}"


def read(directory: str) -> dict[str, set[str]]:
    sys.path.insert(0, directory)
    package = importlib.import_module("rehome")
    names = {f"rehome.{name}": getattr(package, name) for name in package.__all__}
    names.update((f"rehome.events.{name}", value) for name, value in vars(package.events).items()
                 if not name.startswith("_") and (get_origin(value) is Literal
                                                  or dataclasses.is_dataclass(value)))
    api = {}
    for name, value in names.items():
        if inspect.isclass(value):
            api[name] = {"is class", *class_facts(value, names)}
        elif inspect.isfunction(value):
            api[name] = {"is function", *parameters(value)}
        elif get_origin(value) is Literal:
            api[name] = {f"can be {choice}" for choice in values(value)}
    # Importing the plugin would need pytest.
    plugin = Path(directory, "rehome", "pytest_plugin.py").read_text(encoding="utf-8")
    api["rehome.pytest_plugin"] = {
        *(f"fixture {name}" for name in re.findall(r"@pytest\.fixture.*\ndef (\w+)", plugin)),
        *(f"option {name}" for name in re.findall(r'addoption\(\s*"([-\w]+)"', plugin))}
    return api
