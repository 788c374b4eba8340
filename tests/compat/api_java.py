"""Reads the public API of a jar from its class files, for api.py. It needs no JDK."""
import io
import re
import zipfile
from functools import cache

PUBLIC, PROTECTED, STATIC, FINAL, INTERFACE, ABSTRACT = 0x1, 0x4, 0x8, 0x10, 0x200, 0x400
SYNTHETIC = 0x1000
MODIFIERS = {PROTECTED: "protected", STATIC: "static", FINAL: "final"}
UTF8, INTEGER, LONG, DOUBLE, CLASS, STRING = 1, 3, 5, 6, 7, 8
# The size of a constant pool entry, by its tag. Other entries have four bytes.
SIZES = {LONG: 8, DOUBLE: 8, CLASS: 2, STRING: 2, 15: 3, 16: 2, 19: 2, 20: 2}
# Applications do not name these classes, except the peer. The *Impl classes for tracing are API.
IMPLEMENTATION = re.compile(r"com/cisco/jtapi/(?!CiscoJtapiPeerImpl)\w+Impl")


def number(data: io.BytesIO, size: int = 2) -> int:
    return int.from_bytes(data.read(size), "big")


def modifiers(flags: int) -> list[str]:
    return [word for flag, word in MODIFIERS.items() if flags & flag]


class ClassFile:
    def __init__(self, content: bytes) -> None:
        self.data = io.BytesIO(content[8:])
        self.pool: list[tuple[int, bytes]] = [(0, b"")]
        self.read_pool()
        self.flags = number(self.data)
        self.name = self.constant(number(self.data))
        self.supertypes = [self.constant(number(self.data)), *self.constants(self.data)]
        self.members: dict[str, str] = {}
        for _ in ("fields", "methods"):
            for _ in range(number(self.data)):
                self.read_member()

    def read_pool(self) -> None:
        count = number(self.data)
        while len(self.pool) < count:
            tag = number(self.data, 1)
            entry = tag, self.data.read(number(self.data) if tag == UTF8 else SIZES.get(tag, 4))
            self.pool += [entry] * (2 if tag in (LONG, DOUBLE) else 1)

    def constant(self, index: int) -> str:
        tag, value = self.pool[index]
        if tag == UTF8:
            return value.decode(errors="backslashreplace")
        if tag in (CLASS, STRING):
            text = self.constant(int.from_bytes(value, "big"))
            return text if tag == CLASS else ascii(text)
        if tag in (INTEGER, LONG):
            return str(int.from_bytes(value, "big", signed=True))
        return value.hex()

    def constants(self, data: io.BytesIO) -> list[str]:
        return [self.constant(number(data)) for _ in range(number(data))]

    def read_member(self) -> None:
        flags = number(self.data)
        name, descriptor = self.constant(number(self.data)), self.constant(number(self.data))
        words = [*modifiers(flags), name, descriptor]
        if flags & ABSTRACT and not self.flags & INTERFACE:
            words.insert(0, "abstract")
        for _ in range(number(self.data)):
            attribute = self.constant(number(self.data))
            body = io.BytesIO(self.data.read(number(self.data, 4)))
            if attribute == "ConstantValue":
                words += ["=", self.constant(number(body))]
            elif attribute == "Signature":
                words += ["generic", self.constant(number(body))]
            elif attribute == "Exceptions":
                words += ["throws", *sorted(self.constants(body))]
        if flags & (PUBLIC | PROTECTED) and not flags & SYNTHETIC:
            self.members[name + descriptor] = " ".join(words)

    def kind(self) -> str:
        if self.flags & INTERFACE:
            return "interface"
        return " ".join([*modifiers(self.flags),
                         "abstract class" if self.flags & ABSTRACT else "class"])


def read(path: str) -> dict[str, set[str]]:
    with zipfile.ZipFile(path) as jar:
        files = [ClassFile(jar.read(name)) for name in jar.namelist() if name.endswith(".class")]
    classes = {file.name: file for file in files}

    @cache
    def members(name: str) -> dict[str, str]:
        """Includes the supertypes and what they provide. The superclass hides the interfaces."""
        found: dict[str, str] = {}
        for parent in reversed(classes[name].supertypes):
            if parent in classes:
                found.update(item for item in members(parent).items() if item[0][0] != "<")
            if parent not in classes or classes[parent].flags & PUBLIC:
                found[parent] = f"extends {parent}"
        return found | classes[name].members

    def kinds(file: ClassFile) -> set[str]:
        """A class that can be extended serves every program that a final one does."""
        return {f"is {file.kind()}", *(["is final class"] if file.kind() == "class" else [])}

    return {file.name: {*kinds(file), *members(file.name).values()}
            for file in files if file.flags & PUBLIC and not IMPLEMENTATION.fullmatch(file.name)}


def without_inherited(api: dict[str, set[str]]) -> dict[str, set[str]]:
    """Shortens a listing by omitting from each class what is listed for a supertype."""
    def inheritable(name: str) -> set[str]:
        return {fact for fact in api.get(name, ())
                if not fact.startswith("is ") and "<init>" not in fact}

    return {name: facts.difference(*(inheritable(fact.removeprefix("extends "))
                                     for fact in facts if fact.startswith("extends ")))
            for name, facts in api.items()}
