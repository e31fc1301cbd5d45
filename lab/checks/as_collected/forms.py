"""The factors that make up a form."""

import dataclasses
import datetime

NAMINGS = ["", "hosts", "journal", "compose", "pods", "pipe"]
UNNAMED = "?"  # a node in a pipe whose log is unclear; it may be any
LOSSLESS = ["dns", "masked", "reverse", "system", "noise", "twice"]
LOSSY = [
    "ends",
    "tail",
    "restart",
    "idle",
    "grep",
    "grep1",
    "quiet",
    "alone",
    "dropped",
    "zones",
    "bare",
    "blanked",
    "pager",
    "older",
    "later",
]


@dataclasses.dataclass(frozen=True)
class Form:
    """The factors of a form. Without any, it is the recording itself."""

    midway: bool = False
    late: bool = False
    during: bool = False
    naming: str = ""
    clocks: bool = False
    missing: bool = False
    rough: tuple[str, ...] = ()
    until: datetime.datetime | None = None  # where a reference ends, if not where the form does

    def factors(self) -> list[str]:
        return [name for name, value in vars(self).items() if value and name != "rough"] + list(self.rough)

    def without(self, *factors: str) -> "Form":
        defaults = {factor: getattr(Form, factor) for factor in factors if hasattr(Form, factor)}
        return dataclasses.replace(self, rough=tuple(name for name in self.rough if name not in factors), **defaults)

    def __str__(self) -> str:
        values = {"naming": self.naming, "until": self.until and f"until{self.until:%H%M%S}"}
        return "+".join(values.get(name, name) for name in self.factors()) or "whole"
