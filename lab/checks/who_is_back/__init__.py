"""Let one to three subjects fail together, bring some of them back, and check what zlog says about the end.

A case is 100 minutes of a small network from network/netgen. Its name, such as control-some-idle-3-restart-controller,
gives these factors:

  subject  control     routers cannot reach the controller
           rejected    the controller does not know some new routers
           expired     routers lose their connections, and reject the controller's expired certificate
           restarted   routers are restarted, and reject it
           terminator  hosting tunnelers are stopped
           machine     the machines of routers lose power
           config      routers exit at every start
           link        routers cannot dial their links
           host        the servers behind some of the three hosts of one service refuse connections
           backend     the servers of several services refuse connections
           login       the identities of clients are disabled
           api         clients cannot reach the controller's API
           reloaded    clients reject its expired certificate from their first lines on, until it is reloaded
           edge        clients cannot reach any edge router
           member      one or two of three controllers are killed
  outcome  all         all are back after 20 minutes
           some        only some are
           none        none is
           stale       all but one are, and the log of that one ends while it fails
           relapse     all are, and then one fails for the last 2 to 30 minutes
           twice       all are, one fails again, and it is back for the last half hour
           blips       all are, and one drops twice more for half a minute, last near the end
           blip        all are, and one drops once more for five seconds
           early       all are, but the controller's log ends before that
           standby     all are, but nobody dials one of the hosts again
           port        one stays broken, its users give up, and a dial to another port succeeds
           reset       all servers accept connections again, but one resets each of them
           retired     one is deleted, removed or shut down instead, and the others are back
  traffic  busy        each service is dialed about once a minute
           idle        nobody dials; if servers fail, dials are three to five minutes apart
  count    how many subjects fail, all within a few seconds
  restart  an unrelated router is restarted just before the failures, or the network is steady
  logs     controller  the controllers that were not killed, and the router that was restarted
           subjects    the nodes that fail
           servers     every node but the clients, if hosts are stopped
           all         every node

Subject, outcome, traffic and logs are crossed in full, and the seed deals out the counts and restarts. The first three
ways to fail count only if the given logs show the truth; see Subject.shown_by.

  reassures  something is still broken, but a view says healthy, resolved, recovered or up
  alarms     nothing is broken, but a view says ongoing, failing or down
  unproven   the logs show every return, but the diagnosis finds no proof, or leaves the status unknown
  disagrees  one view reassures while another alarms
  accuses    all are back, but the diagnosis says that one is not, or has failed again

The views are the diagnosis, zlog dial, zlog state --at end, and --after. The earlier logs of the last end 15 minutes
into the failure; the later ones are whole in half of the cases, and begin there in the others. A reassuring diagnosis
is "green" (healthy), "all-clear" (no repair is needed), "no proof" (resolved, with that caveat) or plain "resolved".
Only the first two are wrong if the fault may well be over: after blips that the answer does not list, if a client's log
is stale, and if a cluster has its quorum back and the logs of the missing members are not given.

--sample counts networks. Each has up to three cases, which differ in their logs. --keep saves the failing cases. Run
zlog on the folder "logs" of one, or on "later" with --after "earlier".

Exit status: 1 if more than the share given by --max-failing of the cases fail.
"""

import argparse
import collections
import pathlib
import random
import shutil

from netgen import render
from netgen.model import FOREVER, MINUTE

from harness import cli, corpus

from .cases import FAULTS, Case, compose, networks
from .network import CUT, RETURN
from .subjects import BAD_CONFIG, SPECIAL, SUBJECTS, TRACE, VIEWS
from .views import Views


def write_logs(folder: pathlib.Path, logs: dict[str, list], start: float, end: float):
    folder.mkdir(parents=True)
    for name, lines in logs.items():
        if text := "".join(line + "\n" for t, line in lines if start <= t < end):
            (folder / f"{name}.log").write_text(text)


def check_network(options: argparse.Namespace, cases: list[Case]) -> list[Case]:
    """Judge some cases that differ only in their logs."""
    kind = SUBJECTS[cases[0].subject]
    net, failing = compose(cases[0], options.seed)
    logs = {
        node: [(t, f"{line}\n{TRACE}" if BAD_CONFIG.text in line else line) for t, line in render.lines(node)]
        for node in net.nodes
    }
    if cases[0].outcome == "stale":
        logs[failing[0]] = [(t, line) for t, line in logs[failing[0]] if t < net.start + RETURN - 2 * MINUTE]
    if cases[0].outcome == "early":
        controller = net.controllers[0]
        logs[controller] = [(t, line) for t, line in logs[controller] if t < net.start + RETURN]
    for case in cases:
        others = [c for c in net.controllers if c not in failing] + [net.routers[-1]] * (case.restart == "restart")
        servers = [node for node in net.nodes if node not in net.clients]
        given = {"controller": others, "subjects": failing, "servers": servers, "all": net.nodes}[case.logs]
        folder, named = options.scratch / str(case), {node.name: logs[node] for node in given}
        write_logs(folder / "logs", named, net.start + kind.logs_begin, FOREVER)
        write_logs(folder / "earlier", named, 0, net.start + CUT)
        write_logs(
            folder / "later", named, random.Random(f"{options.seed}/{case}").choice([0, net.start + CUT]), FOREVER
        )
        case.names = {name for node in failing for name in (node.name, node.id)}
        reader = Views(options.zlog, folder, case)
        views = [view for view in kind.views if view != "dial" or kind.dial_gaps[case.traffic] < FOREVER]
        views = views[:1] if case.outcome in ("blips", *SPECIAL) else views
        case.says = {view: getattr(reader, view)() for view in views}
        if options.keep and any(case.faults().values()):
            shutil.copytree(folder, options.keep / str(case), dirs_exist_ok=True)
        shutil.rmtree(folder)
    return cases


def rate(cases: list[Case], fault: str, view: str = "") -> str:
    judged = [case.faults()[fault] for case in cases if fault in case.faults() and (not view or view in case.says)]
    return f"{sum(view in views if view else bool(views) for views in judged)}/{len(judged)}" if judged else "-"


def report(cases: list[Case]):
    for case in cases:
        if faults := [fault for fault, views in case.faults().items() if views]:
            views = " ".join(
                f"{view}={case.grade if view == 'diagnosis' else said}" for view, said in case.says.items()
            )
            print(f"{case}: {', '.join(faults)}: {views}\n    {case.headline}")

    def row(label: str, cells: list[str]):
        print(f"{label:20}" + "".join(f"{cell:>11}" for cell in cells))

    print()
    row("", FAULTS)
    for factor in ("subject", "outcome", "traffic", "count", "restart", "logs"):
        for value in sorted({getattr(case, factor) for case in cases}):
            chosen = [case for case in cases if getattr(case, factor) == value]
            row(f"{factor} {value}", [rate(chosen, fault) for fault in FAULTS])
    for view in VIEWS:
        row(f"view {view}", [rate(cases, fault, view) for fault in FAULTS[:2]])
    row("total", [rate(cases, fault) for fault in FAULTS])
    grades = collections.Counter(case.grade for case in cases if "diagnosis" in case.faults().get("reassures", []))
    print("reassuring diagnoses:", ", ".join(f"{n} {grade}" for grade, n in grades.most_common()) or "none")


def add_options(parser):
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "jobs", "max_failing")


def main(options):
    chosen = corpus.sample(list(networks(options.seed, options.only)), options)
    cases = [case for checked in cli.parallel(check_network, options, chosen) for case in checked]
    report(cases)
    failing = sum(any(case.faults().values()) for case in cases)
    print(f"{failing} of {len(cases)} cases fail")
    return int(failing > options.max_failing * len(cases))
