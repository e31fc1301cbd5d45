"""Give logs the file names that hurried people use, and check that those names do not become the names of things.

A case is used if it has at least two logs. Each file gets a random name that says nothing about its writer, and keeps
its place in the order. With --midway, each log also loses its startup: the lines of the first seconds after its first
startup line, if that is near the top and the log goes on.

No labels are needed. The reference is zlog's answer for the same lines under their original file names. The flaws are:

  command   a command, other than zlog's own, has a random name outside a path
  prose     the default answer has a random name outside a path, more often than the reference has that word
  garbled   an ordinary word is taken for a node: a file is mentioned more often than if its name is no word or number
  verdict   the verdict differs
  finding   the first finding differs
  nodes     the number of nodes differs
  unstated  with the ORIGINAL names, a command names an identity or router after a file, a host or an identity file,
            although no line gives an identity or router that name

"the router in out.txt" is no flaw, and "router out" is one. An original name can be real evidence, as that of a pod or
a rotated file is, so finding and nodes need not reach zero; they do not affect the exit status. Few plans name an
identity or a router, so use several seeds.

--keep saves the failing cases, with both answers. Run zlog on the files in a case's "renamed" or "original".

Exit status: 1 if more than the share given by --max-failing have one of the other five flaws.
"""

import collections
import dataclasses
import pathlib
import random
import re
import shutil
import tempfile

from harness import cli, corpus
from harness.zlog import Zlog

WORDS = """out output dump paste capture export copy tmp temp test debug trace full tail latest last current previous
old new before after first second other another final today yesterday morning tonight monday friday weekend broken
failing bad good working weird crash outage incident problem issue urgent notes stuff misc data info result pod
container node server machine box vm prod staging customer theirs mine ours untitled document download attachment
scratch foo asdf putty screenlog typescript nohup messages syslog journal fehler ausgabe salida sortie registro
uitvoer""".split()
PEOPLE = (
    "anna ben carlos dave elena farid grace hiro ines jonas kim lena marco nadia omar priya sam tom wei yusuf".split()
)
EXTENSIONS = [".txt"] * 5 + [".log"] * 4 + [".out"]
FLAWS = ["command", "prose", "garbled", "verdict", "finding", "nodes", "unstated"]
LESSER = ["finding", "nodes"]  # these do not fail a case

STARTUP = re.compile(r"starting ziti[- ](?:controller|router)|Ziti C SDK version|local timezone|Loading identity")
# The parts of a command that name nothing in the network: zlog's arguments, a prompt, and the label of a saved login.
FREE_TEXT = re.compile(r"""(?m)^zlog .*|:\?[^}]*| -i (?:'[^']*'|\S+)""")
COUNTED = re.compile(r" (?:of|more|others?|(?:controller|router|tunneler|node|line|time)s?)\b")
CLOCK = re.compile(r"(\d\d):(\d\d):(\d\d)|\[ *(\d+)\.\d+\]")
STARTUP_LINES, STARTUP_SECONDS = 30, 5

# The places in a command that take the name of an identity or a router.
NAME = r"""['"]?([\w.-]+)"""
ENTITY = re.compile(
    "|".join(
        [
            rf"list (?:identities|edge-routers|routers)(?: -j)? '[^']*?name={NAME}",
            rf"(?:create|update|delete|re-enroll) (?:identity|edge-router|router) {NAME}",
            rf"(?:policy-advisor identities|list identity [\w-]+|create terminator \S+) {NAME}",
            rf"--(?:identity|edge-router)-roles '?@{NAME}",
        ]
    )
)
# The forms in which a line gives an identity or a router a name. The tunneler's first messages have its file instead.
STATES = (
    r"(?:(?:[Ii]dentity|[Rr]outer|ER|ztx|ziti_ctx|client|\bas|\bfrom|\bfor) ?[\[ ]|ch\[\d+\][( ]|/"
    r"|(?:[Nn]ame|[Ii]d|[Ii]dentity|[Rr]outer)\\?\"?[=:] ?\[?\\?\"?){}(?![\w.-]*\w)"
)


def random_stem(chance: random.Random) -> str:
    word, person, number = chance.choice(WORDS), chance.choice(PEOPLE), chance.randint(1, 9)
    month, day = chance.randint(1, 12), chance.randint(1, 28)
    return chance.choice(
        [
            word,
            word,
            word,
            word,
            word.capitalize(),
            person,
            str(number),
            chance.choice("bcdxyz"),
            f"{word}{number}",
            f"{word}-{number}",
            f"{word}_{chance.choice(WORDS)}",
            f"{word}-{chance.choice(WORDS)}",
            f"logs ({number})",
            f"{word} copy",
            f"from-{person}",
            f"{person}-{word}",
            f"2026-{month:02}-{day:02}",
            f"{word}-{month:02}{day:02}",
            f"{chance.choice(['support-case-', 'ticket', 'INC00', 'OPS-'])}{chance.randint(1000, 9999)}",
        ]
    )


def seconds(line: str) -> int | None:
    found = CLOCK.search(line)
    return found and int(found[4] or int(found[1]) * 3600 + int(found[2]) * 60 + int(found[3]))


def without_startup(text: str) -> str:
    """Return a log without its first startup, or all of it if nothing would remain or it has no startup at its top."""
    lines = text.splitlines(keepends=True)
    start = next((seconds(line) for line in lines[:STARTUP_LINES] if STARTUP.search(line)), None)
    later = (
        i for i, line in enumerate(lines) if start is not None and (seconds(line) or start) > start + STARTUP_SECONDS
    )
    return "".join(lines[next(later, 0) :])


def commands_in(value) -> set[str]:
    """Return the commands in a part of a JSON report, including those that its sentences quote."""
    if isinstance(value, list):
        return {command for item in value for command in commands_in(item)}
    if isinstance(value, dict):
        own = {value["command"]} if value.get("command") else set()
        return own | commands_in([item for key, item in value.items() if key not in ("evidence", "new_messages")])
    return set(re.findall(r"`(ziti [^`]+)`", value)) if isinstance(value, str) else set()


def uses(word: str, text: str) -> list[str]:
    """Return the surroundings of each use of a word, except in a longer word, a count or the number of a step."""
    found = re.finditer(rf"(?<![\w./:=-]){re.escape(word)}(?![\w/-]|[.:,]\w)", text)

    def is_step(m: re.Match) -> bool:
        return len(word) == 1 and text[m.end() : m.end() + 1] == "." and text[m.start() - 2 : m.start()] == "¶ "

    def is_count(m: re.Match) -> bool:
        return word.isdigit() and bool(COUNTED.match(text, m.end()))

    return [text[max(0, m.start() - 35) : m.end() + 35] for m in found if not is_step(m) and not is_count(m)]


def ask(zlog: Zlog, directory: pathlib.Path, files: dict[str, str]) -> str:
    """Write some files, and return zlog's default answer for them."""
    corpus.write_files(directory, {name: text.encode() for name, text in files.items()})
    return zlog.text("diagnose", *files, cwd=directory)


@dataclasses.dataclass
class Answer:
    """What zlog said about some files. Their paths are taken out of the prose and the commands."""

    text: str
    prose: str
    commands: list[str]
    verdict: str
    lead: str
    nodes: list[dict]
    hosts: set[str]

    @classmethod
    def of(cls, zlog: Zlog, directory: pathlib.Path, files: dict[str, str]) -> "Answer":
        def without_paths(text: str) -> str:
            for name in sorted(files, key=len, reverse=True):
                text = re.sub(r"\s+".join(map(re.escape, name.split())), "FILE", text)
            return " ".join(text.split())

        text = ask(zlog, directory, files)
        report = zlog.report("diagnose", *files, cwd=directory)
        findings = report.get("diagnoses", [])
        commands = [without_paths(FREE_TEXT.sub("", command)) for command in sorted(commands_in(findings))]
        lead = next((finding["id"] for finding in findings if finding["severity"] != "info"), "none")
        hosts = {stream.get("host", "") for source in report.get("sources", []) for stream in source.get("streams", [])}
        prose = without_paths(re.sub(r"(?m)^ +(?=\w\. )", "¶ ", text))
        return cls(text, prose, commands, report.get("verdict", "no answer"), lead, report.get("nodes", []), hosts)


def unstated(answer: Answer, files: dict[str, str]) -> list[str]:
    """Return the commands that name an identity or a router after something else."""
    logs, flawed = "\n".join(files.values()), []
    for command in answer.commands:
        for name in {"".join(groups) for groups in ENTITY.findall(command)}:
            origins = {
                "file": any(name in pathlib.Path(file).stem for file in files),
                "host": any(name in host for host in answer.hosts) or re.search(rf":\d\d\S* {re.escape(name)} ", logs),
                "identity file": f"{name}.json" in logs,
            }
            origin = next((origin for origin, applies in origins.items() if applies), "")
            if origin and not re.search(STATES.format(re.escape(name)), logs):
                flawed.append(f"{origin} {name}: {command[:110]}")
    return flawed


def garbled(zlog: Zlog, answer: Answer, files: dict[str, str], directory: pathlib.Path) -> list[str]:
    """Return the files that sentences mention more often than they do if each name has a suffix."""

    def mentions(file: str, text: str) -> int:
        return len(re.findall(rf"\bin {re.escape(file)}(?!:\d)", " ".join(text.split())))

    if not any(mentions(file, answer.text) for file in files):
        return []
    twins = {file: "_q7.".join(file.rsplit(".", 1)) for file in files}
    text = ask(zlog, directory, {twins[file]: lines for file, lines in files.items()})
    return [file for file, twin in twins.items() if mentions(file, answer.text) > mentions(twin, text)]


def differs(before, after) -> list[str]:
    return [f"{before} became {after}"] if before != after else []


def check(options, case: pathlib.Path) -> tuple[dict[str, list[str]], bool]:
    """Return examples of each flaw of a case, and whether its commands name an identity or a router."""
    cut = without_startup if options.midway else str
    original = {name: cut(corpus.decode(content)) for name, content in corpus.read_inputs(case).items()}

    chance, stems = random.Random(f"{options.seed} {case.name}"), []
    while len(stems) < len(original):
        if (stem := random_stem(chance)).lower() not in map(str.lower, stems):
            stems.append(stem)
    renamed = {stem + chance.choice(EXTENSIONS): text for stem, text in zip(stems, original.values())}

    out = pathlib.Path(tempfile.mkdtemp(dir=options.scratch))
    want, got = Answer.of(options.zlog, out / "original", original), Answer.of(options.zlog, out / "renamed", renamed)
    flaws = {
        "command": [
            command[:110]
            for stem in stems
            if not uses(stem, " ".join(want.commands))
            for command in got.commands
            if uses(stem, command)
        ],
        "prose": [
            f"{stem}: …{found[0]}…"
            for stem in stems
            if len(found := uses(stem, got.prose)) > len(uses(stem, want.prose))
        ],
        "garbled": garbled(options.zlog, got, renamed, out / "suffixed"),
        "verdict": differs(want.verdict, got.verdict),
        "finding": differs(want.lead, got.lead),
        "nodes": differs(len(want.nodes), len(got.nodes)),
        "unstated": unstated(want, original),
    }
    if options.keep and any(flaws.values()):
        (out / "original.answer").write_text(want.text)
        (out / "renamed.answer").write_text(got.text)
        shutil.copytree(out, options.keep / case.parent.name / case.name, dirs_exist_ok=True)
    shutil.rmtree(out)
    return flaws, any(ENTITY.search(command) for command in want.commands + got.commands)


def find_cases(directory: pathlib.Path) -> list[pathlib.Path]:
    folders = sorted([directory, *directory.rglob("*/")])
    return [case for case in folders if case.is_dir() and len(corpus.inputs(case)) > 1]


def add_options(parser):
    parser.add_corpora("a case, or a directory or archive of them (default: all recordings)", *corpus.RECORDED)
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "jobs", "max_failing")
    parser.add_flag("--midway", "cut off the startup of each log")


def main(options):
    found = [case for path in corpus.directories(options) for case in find_cases(path)]
    cases = corpus.sample([case for case in found if options.only.search(case.name)], options)
    all_flaws, naming = zip(*cli.parallel(check, options, cases))
    results = dict(zip(cases, all_flaws))

    counts, examples = collections.Counter(), collections.Counter()
    for case, flaws in results.items():
        for flaw, found in flaws.items():
            counts[flaw] += bool(found)
            examples[flaw] += len(found)
            if found:
                print(f"{case.parent.name}/{case.name}: {flaw}: {found[0]}")
    print(f"\n{len(results)} cases; the commands of {sum(naming)} name an identity or a router\n")
    print(f"{'flaw':9} {'cases':>6} {'share':>6} {'instances':>10}")
    for flaw in FLAWS:
        print(f"{flaw:9} {counts[flaw]:6} {counts[flaw] / len(results):6.0%} {examples[flaw]:10}")
    failing = sum(any(found for flaw, found in flaws.items() if flaw not in LESSER) for flaws in results.values())
    print(f"\n{failing} of {len(results)} cases fail")
    return failing > options.max_failing * len(results)
