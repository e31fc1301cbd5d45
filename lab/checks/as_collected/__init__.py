"""Turn recordings into the forms in which an operator would collect them, and check that the answer stays the same.

A recording begins when its processes start, and its files are named after the nodes. A form crosses these factors:

  midway   the logs begin after the start, a little before the first line that the first finding quotes
  late     they begin even later, when the fault has already begun
  during   the logs end while the fault lasts; those of a healthy recording end before its final shutdown
  naming   hosts    files that are named after hosts, in a shuffled order
           journal  the same, with the prefix of journalctl
           compose  one pipe from docker compose logs
           pods     one pipe from kubectl logs --prefix
           pipe     one pipe from cat, without any names
  clocks   the clocks are up to 1.8 seconds apart
  missing  one log is left out

No labels are needed. The reference is zlog's answer for whole, named logs with the same end. A form fails if its
verdict, its first finding or the nodes which that blames differ, or if it gives a log the wrong Raft ID. If a log is
missing or begins late, a vaguer answer is fine. The form then fails only for a wrong ID, a critical finding or a blamed
node that whole logs do not have, or a healthy verdict while errors continue.

A recording is not cut midway if that would remove a quoted line, or the startup lines that show two processes with one
ID. It has no forms if a log has no dates or already has a prefix. Uptimes are dated by the tunneler's startup line, and
get the timestamps that a collector would add.

One more factor is counted apart, because nothing may tie its two files together:

  split    a log is cut at its last restart into two files with unrelated names, as if its container was replaced

The logs begin midway if they can. A split is joined if the answer keeps its number of nodes, first finding and status.

--rough makes other forms, and no splits. Each has one or two of these factors, crossed at random with those above.
Some keep the information, so the answer must be that for the same form without them:

  dns      the controllers advertise DNS names, and their dial errors have private addresses
  masked   the user replaced each address and domain name by a placeholder of its own, such as <ip1>
  reverse  the newest line is first, as from journalctl -r
  system   the journal has the host's other programs too
  noise    a day of port scans comes first (controllers that begin midway)
  twice    the last half of one log is given again, as the journal if it was a plain file, and the other way round

The others lose some:

  ends     the logs were collected one after another, a twentieth to a quarter of the recording apart
  tail     each log has only its last 20, 50 or 100 lines
  restart  each log begins at its last start, as from kubectl logs without --previous
  idle     nobody writes to the cluster, so the only applied entries are about its controllers
  grep     every log went through grep -iE 'error|warn'
  grep1    one log did
  quiet    the most frequent info message was removed with grep -v
  alone    only one log is given
  dropped  journald dropped up to 25 seconds of one log, and says so
  zones    the hosts are in different time zones, and neither the journal nor the JSON says which
  bare     a tunneler's lines have only its uptime
  blanked  the user replaced every IP address by x.x.x.x
  pager    a pager cut the journal's lines at 160 to 240 columns
  older    another recording comes first, a day earlier (tunnelers)
  later    the log of one more node, with only port scans, was collected three hours after the others

Such a form fails only for a false claim: a wrong ID, a healthy verdict or "resolved" while errors continue in its
lines, "ongoing" long after the end, an older incident that is told as the current one, or an alarm, a critical finding
or a blamed node that whole logs do not have. It also fails without an answer, or if a step outside any alternative
resets, removes or disables a member that their plan spares. An unconfirmed finding is no claim. The whole logs are cut
where the first and the last of the form's logs end.

--sample counts recordings. --keep saves the failing forms and their references. Run zlog on the *.log files of one, or
on its file "stdin" through a pipe.

The factors of each failing form are taken away one by one, and those that it needs to fail are its cause.
Exit status: 1 for a wrong ID or a false all-clear, if more than the share given by --max-failing fail, or if less than
the share given by --min-joined of the splits are joined.
"""

import collections
import pathlib
import shutil

from harness import cli, corpus

from .forms import LOSSLESS, LOSSY, NAMINGS, Form
from .judge import find_cause, find_flaw, find_reference
from .recording import Recording
from .splits import check_splits


def check(options, path: pathlib.Path) -> tuple[list[tuple[Form, str, Form | None, str]], list[str]]:
    """Return each form of a recording with its flaw, its cause and a description, and the flaws of its splits."""
    recording = Recording(path, options.scratch, options, options.recordings)
    if not recording.logs or not all(recording.logs.values()):
        return [], [] if options.rough else check_splits(path.name, path, options)
    recording.choose_period()
    results = []
    for form in recording.rough.forms() if options.rough else recording.forms():
        if not (flaw := find_flaw(recording, form)):
            results.append((form, "", None, ""))
            continue
        cause, reference = find_cause(recording, form), find_reference(recording, form, flaw)
        got, want = (recording.answer(shown).describe(with_status=options.rough) for shown in (form, reference))
        text = f"{path.name}/{form}: {flaw}, from {cause}\n    got  {got}\n    want {want}"
        results.append((form, flaw, cause, text))
        for kept in (form, cause, reference) if options.keep else ():
            shutil.copytree(recording.out / str(kept), options.keep / path.name / str(kept), dirs_exist_ok=True)

    splits = []
    if not options.rough:
        unsplit = Form(midway=bool(recording.begin))
        recording.write(unsplit)
        splits = check_splits(path.name, recording.out / str(unsplit), options)
    shutil.rmtree(recording.out)
    return results, splits


def add_options(parser):
    parser.add_corpora("a directory or archive of recordings (default: those of controllers)", corpus.CONTROLLERS)
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "jobs", "max_failing")
    parser.add_argument("--min-joined", type=cli.share, default=0, metavar="SHARE")
    parser.add_flag("--rough", "filter, mask and cut the logs unevenly")


def main(options):
    options.recordings = sorted({log.parent for path in corpus.directories(options) for log in path.rglob("*.log")})
    cases = corpus.sample([path for path in options.recordings if options.only.search(path.name)], options)
    checked = list(cli.parallel(check, options, cases))

    by_case = [forms for forms, _ in checked]
    splits = [flaw for _, flaws in checked for flaw in flaws]
    results = [result for case in by_case for result in case]
    failures = [result for result in results if result[1]]
    for text in [text for *_, text in failures] + [flaw for flaw in splits if flaw]:
        print(text)
    cut = sum(any(form.midway for form, *_ in case) for case in by_case)
    print(f"\n{sum(map(bool, by_case))} of {len(cases)} recordings used, {cut} of them cut midway")
    print(f"\n{'factor':8} {'forms':>6} {'fail':>6} {'needed':>7}")
    others = LOSSLESS + LOSSY if options.rough else ["clocks", "missing"]
    for factor in ["midway", "late", "during", *NAMINGS[1:], *others]:
        having = [(flaw, cause) for form, flaw, cause, _ in results if factor in str(form).split("+")]
        needed = sum(factor in str(cause).split("+") for flaw, cause in having if flaw)
        print(f"{factor:8} {len(having):6} {sum(bool(flaw) for flaw, _ in having):6} {needed:7}")
    for title, counts in (
        ("causes", collections.Counter("+".join(cause.factors()) for _, _, cause, _ in failures)),
        ("flaws", collections.Counter(flaw for _, flaw, _, _ in failures)),
    ):
        print(f"\n{title}: " + (", ".join(f"{name} {count}" for name, count in counts.most_common()) or "none"))
    print(f"\n{len(failures)} of {len(results)} forms fail")
    if not options.rough:
        print(f"{splits.count('')} of {len(splits)} splits are joined")

    is_false = any(flaw in ("wrong ID", "all clear") for _, flaw, _, _ in failures)
    too_many = len(failures) > options.max_failing * len(results) or splits.count("") < options.min_joined * len(splits)
    return is_false or too_many or not results + splits
