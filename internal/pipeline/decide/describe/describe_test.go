package describe

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/candidates"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/judge"
	"zlog/internal/pipeline/decide/plan"
	"zlog/internal/pipeline/logtest"
)

func TestFindings_Rule(t *testing.T) {
	quorum := asRule("quorum")
	text := func(options ...option) any {
		d := described("failed 0", options...)
		return show(d.Headline, d.Summary, d.Cause, instructions(d.Remediation), d.AfterRecovery, len(d.Confirm))
	}
	value := func(name, log string, options ...option) any {
		return placeholderValues(linked(log, append(options, quorum)...))(name)
	}
	versions := func(second string) option {
		return withHistory("started@c1 0s id=c1 version=v1.9.0", "started@c2 0s id=c2 version="+second)
	}
	on := func(node string) option { return func(c *finding.Linked) { c.Nodes = list(node) } }
	const reporters = "failed 0; failed@c2 0; failed@r1 0"

	check(t, []row{
		{"ongoing", text(quorum), "No quorum Summary. Cause. Repair. false 1"},
		{"resolved", text(quorum, resolved), "No quorum for 10m Recovered. Review. true 1"},
		{"resolved, without a text for that", text(asRule("plain"), resolved),
			"At the time: Summary. Cause. Repair. false 0"},
		{"a label says what a line proves", described("failed 0 peer=c2", quorum).Evidence[0].Note, "c1 lost c2"},
		{"an incomplete label is left out", described("failed 0", quorum).Evidence[0].Note, ""},
		{"the period starts a minute early", value("incident-start", "failed 5"), "2026-11-22 19:04 UTC"},
		{"and ends a minute late", value("incident-end", "failed 5", resolved), "2026-11-22 19:11 UTC"},
		{"no end while ongoing", value("incident-end", "failed 5"), ""},
		{"no duration while ongoing", value("duration", "failed 5"), ""},
		{"the count", value("count", "failed 1 3 1"), "3"},
		{"no versions without a history", value("versions", "failed 0"), ""},
		{"the newest version first", value("versions", "failed 0", versions("v1.10.0")), "v1.10.0 on c2; v1.9.0 on c1"},
		{"who is behind", value("behind", "failed 0", versions("v1.10.0")), "c1"},
		{"one version is not the newest", value("newest-version", "failed 0", versions("")), ""},
		{"all controllers that reject dials are affected", withControllersThatReport(linked(reporters, on("c1"))), "[c1 c2]"},
		{"unless the dials fail elsewhere", withControllersThatReport(linked(reporters, on("r1"))), "[r1]"},
	})
}

func TestFindings_Signature(t *testing.T) {
	cause := func(log string, options ...option) any {
		d := described(log, options...)
		return show(d.Headline, d.Cause)
	}
	preceded := func(c *finding.Linked) { c.Preceding = c.Scope.Matches[0] }
	check(t, []row{
		{"the title names a known error", described("failed 0 | connection refused").Title, "Failure: refused"},
		{"the preceding line can give it", described("failed 1; notice 0 | no space left", preceded).Title, "Failure: disk full"},
		{"both lines are then key evidence", quoted(described("failed 1; notice 0", preceded)), "1* 2*"},
		{"prose is the step", stepsOf("failed 0"), "Fix."},
		{"unless there are steps", stepsOf("caused 0"), "List. Wipe."},
		{"possible causes", cause("caused 0"), diagnosis.PossibleCausesPrefix + " (1) A proxy."},
		{"a consequence has none", cause("caused 0", causedBy(linked("failed 0"))), ""},
		{"a confirmed cause is the headline", cause("caused 0 | via proxy"), "A proxy interferes"},
		{"until it is resolved", cause("caused 0 | via proxy", resolved), "At the time: A proxy."},
		{"steps name the unit", stepsOf("units 0"), "ziti-controller none none"},
		{"steps name the peer", stepsOf("units@r1 0 peer=c2", incident()), "ziti-router c2 ziti-controller"},
		{"or the kind of several", stepsOf("units@r1 0 peer=c2; units@r1 1 peer=c3", incident()), "ziti-router none ziti-controller"},
		{"or neither", stepsOf("units@r1 0 peer=c2; units@r1 1 peer=r3", incident()), "ziti-router none none"},
		{"a crash names its frame", described("crash 0 | mesh.(*queue).Push()").Evidence[0].Note, "in queue.Push"},
		{"only on the line that has it", described("crash 0").Evidence[0].Note, ""},
	})
}

func TestFindings_Bugs(t *testing.T) {
	bug, open := testRules().Signature("bug"), testRules().Signature("open-bug")
	with := func(b finding.Bugs) option { return func(c *finding.Linked) { c.Bugs = b } }
	absent, likely := with(finding.Bugs{RuledOut: true}), with(finding.Bugs{Possible: list(open, bug), Likely: bug})
	const upgrade = "Wait. Upgrade to 1.2.0 or a later patch release."
	check(t, []row{
		{"an unproven bug is named once", described("unproven 0 | the widget pool is empty").Summary,
			`The message matches a/b#7, "Leak", which is fixed in 1.2.0. Meaning.`},
		{"the nearest fix", stepsOf("bug 0 version=v1.1.0"), upgrade},
		{"all fixes for an unknown version", stepsOf("bug 0"), "Wait. Upgrade to at least 1.2.0 or 2.0.1, whichever is in or follows your release series."},
		{"no fix", stepsOf("open-bug 0"), ""},
		{"already fixed", stepsOf("bug 0 version=v2.0.1"), "Wait."},
		{"ruled out", described("bug 0 version=v2.0.1", absent).Title, "An error resembles a bug that v2.0.1 does not have"},
		{"ruled out, with its own text", stepsOf("open-bug 0", absent), "Retry."},
		{"a confirmed bug supplies the steps", stepsOf("failed 0 version=v1.1.0", with(finding.Bugs{Confirmed: bug})), upgrade},
		{"so does its remedy", stepsOf("failed 0", with(finding.Bugs{Confirmed: testRules().Signature("prose-bug")})), "Restart."},
		{"a likely bug is the first alternative", described("failed 0", likely).Alternatives[0].Cause, bug.AsPossibleCause().Cause},
		{"but adds no step", len(described("failed 0", likely).Remediation), 1},
		{"if it has a fix", stepsOf("failed 0", with(finding.Bugs{Likely: open})), "Fix."},
		{"a fault drops the links to bugs", described("failed 0", with(finding.Bugs{Possible: list(bug)}), fault("gone", "c1")).References, "[]"},
	})
}

func TestFindings_Repetition(t *testing.T) {
	summary := func(id string, pattern diagnosis.Pattern, r finding.Recurrence, options ...option) any {
		c, d := linked(id+" 0", options...), diagnosis.Diagnosis{}
		r.Count, r.From, r.Last = 8, minute(0), cmp.Or(r.Last, minute(5))
		c.Pattern, c.Recurrence = pattern, &r
		describeRepetition(&d, c)
		return show(d.Aside)
	}
	about := func(captures ...string) finding.Recurrence {
		return finding.Recurrence{Subject: "x", Captures: captures}
	}
	var none finding.Recurrence
	const frequent, episodes = diagnosis.Frequent, "The failure occurred at least 8 times over 5m"

	check(t, []row{
		{"a subject", summary("failed", frequent, about("peer")), episodes + " (peer x)."},
		{"an error needs no label", summary("failed", frequent, about("error")), episodes + " (x)."},
		{"a token is secret", summary("failed", frequent, about("apiToken")), episodes + "."},
		{"so is a session", summary("failed", frequent, about("session")), episodes + "."},
		{"persistent", summary("failed", diagnosis.Persistent, none), episodes + ", with no success in between."},
		{"rising", summary("failed", diagnosis.Rising, none), episodes + ", far more often than before."},
		{"widespread", summary("failed", diagnosis.Widespread, none), "There were at least 8 separate failures in 5m, far more than usual."},
		{"part of the last occurrence", summary("failed", frequent, none, occurring(-100, 0), resolved), "In the last occurrence, it failed at least 8 times over 5m."},
		{"all of the only occurrence", summary("failed", frequent, finding.Recurrence{Last: minute(10)}, occurring(0), resolved), "The failure occurred at least 8 times over 10m."},
		{"a small part says nothing", summary("failed", frequent, none, func(c *finding.Linked) { c.Until = stamp(16) }), ""},
		{"nor do episodes of dials", summary("no-host", frequent, none), ""},
		{"daily", summary("no-host", diagnosis.Periodic, finding.Recurrence{Period: 24 * time.Hour}), "The failure recurred daily at 19:00 UTC, 8 times, which suggests a scheduled job."},
		{"another period", summary("no-host", diagnosis.Periodic, finding.Recurrence{Period: 20 * time.Minute}), "The failure recurred every 20m, 8 times, which suggests a scheduled job."},
		{"a late success", summary("no-host", frequent, finding.Recurrence{Last: minute(10), NextSuccess: minute(60)}, resolved),
			"The outage may have lasted until the next request, which succeeded at 2026-11-22T20:00:00Z."},
		{"silence between dials", summary("no-host", frequent, none, occurring(0, 100)), "The first occurrence may have lasted longer, because no request shows when it ended."},
		{"also a consequence", summary("no-host", frequent, none, func(c *finding.Linked) { c.AlsoFollows = true }), "The same failure was also part of another incident."},
	})
}

func TestFindings_RestartCaveat(t *testing.T) {
	caveat := func(log string, options ...option) any {
		d := described(log, append(options, func(c *finding.Linked) { c.Unconfirmed = true })...)
		return show(d.Caveat != "", d.Permanent)
	}
	const passing, permanent = "true false", "false true"
	check(t, []row{
		{"a confirmed finding has none", show(described("failed 0").Caveat, described("failed 0").Permanent), "false"},
		{"a passing error", caveat("failed 0 | connection refused"), passing},
		{"with many attempts", caveat("failed 0 persists=yes | connection refused"), permanent},
		{"a lasting error", caveat("notice 0 | no space left"), permanent},
		{"expected after a restart", caveat("notice 0"), passing},
		{"a symptom of a lost connection", caveat("vague 0"), passing},
		{"a specific failure", caveat("failed 0"), permanent},
		{"a rule", caveat("failed 0", asRule("plain"), incident()), passing},
		{"a rule with a lasting error", caveat("failed 0 | no space left", asRule("plain"), incident()), permanent},
		{"an API rule goes by its lines", caveat("failed 0", asRule("api")), permanent},
	})
}

func TestFindings_Consequences(t *testing.T) {
	impact := func(cause *finding.Linked, options ...option) any {
		between := linked("notice 0", causedBy(cause))
		d := describeAll(cause, between, linked("failed 0", append(list(causedBy(between)), options...)...))[0]
		return cmp.Or(d.Impact, &diagnosis.Impact{}).Statement
	}
	sides := func(log string) any {
		cause := linked("rejected 1")
		d := describeAll(cause, linked(log, causedBy(cause)), linked("vague@r9 0"))[0]
		return show(d.Explains, d.Nodes, d.Evidence[0].Node)
	}
	quorum := asRule("quorum")
	check(t, []row{
		{"a critical one is part of the impact", impact(linked("failed 0"), quorum), "No quorum."},
		{"also if it outlasts its cause", impact(linked("failed 0", resolved), quorum), "No quorum."},
		{"a lesser one is not", impact(linked("failed 0"), asRule("plain"), fault("gone", "c1")), ""},
		{"nor that of another cause", impact(linked("failed 0"), quorum, causedBy(linked("vague 0"))), ""},
		{"nor an implied one", impact(linked("failed 0", asRule("api")), quorum), ""},
		{"nor a resolved one", impact(linked("failed 0"), quorum, resolved), ""},
		{"unless both are resolved", impact(linked("failed 0", resolved), quorum, resolved), "No quorum for 10m."},
		{"a controller's finding shows the client's symptom", sides("vague@r1 0"), "[vague] [c1 r1] r1"},
		{"but no other consequence", sides("failed@r1 0"), "[failed] [c1] c1"},
	})
}

func TestAlone_Doubt(t *testing.T) {
	doubt := func(log string, options ...option) diagnosis.Diagnosis {
		c := linked(log, options...)
		c.Kind = finding.Doubt
		return plan.New(&diagnosis.Result{Nodes: c.Scope.Nodes}, c.Scope, nil, nil).Alone(One(c, c.Scope.Nodes))
	}
	text := func(log string) any {
		d := doubt(log)
		return show(d.Cause, instructions(d.Remediation[:min(1, len(d.Remediation))]))
	}

	premise := doubt("notice 0", func(c *finding.Linked) {
		sig := *c.Signature
		sig.HarmlessNote = "Once is harmless."
		c.Signature, c.Rule = &sig, testRules().Diagnosis("plain")
	})
	const retried = " (a retry succeeded)"

	check(t, []row{
		{"a notice has its own steps", text("notice 0"), "Fix."},
		{"or asks for the log", text("named@x 0"), "Export the full log of the process that logged these lines."},
		{"a known error is no notice", text("notice@t1 0 | no space left"), "Export the tunneler's full log."},
		{"a controller's failure", text("failed 0"), "Export the full log on each controller."},
		{"a router's failure", text("failed@r1 0"), "Export the router's full log."},
		{"its causes are listed", doubt("caused 0").Alternatives, "[{A proxy Look. false}]"},
		{"a retry succeeded", strings.HasSuffix(doubt("caused 0; up 1 | connected").Headline, retried), true},
		{"at the same address", doubt("failed 0 address=a:1; up 1 | a:1").Headline, "Failure" + retried},
		{"it then needs no longer log", text("caused 0; up 1 | connected"), ""},
		{"at another address", doubt("failed 0 address=a:1; up 1 | b:1").Headline, ""},
		{"earlier, or on another node", doubt("failed 1; up 0; up@c2 2").Headline, ""},
		{"a premise of a fault", premise.Caveat, `This can be a symptom of "Fault" (plain).`},
		{"is not called harmless", strings.Contains(premise.Headline, "harmless"), false},
	})
}

func TestFindings_Unknown(t *testing.T) {
	odd, long := "failed 0"+logged("odd thing"), strings.Repeat("very ", 21)+"odd"
	preceded := func(log string, options ...option) any {
		c := linked(log, options...)
		u := linked("up 0", func(u *finding.Linked) { u.Scope, u.Lines = c.Scope, c.Scope.Of("up") }, asUnknown)
		d := Findings(nil, list(c), list(u), nil)[0].Diagnosis
		return show(quoted(d), strings.Contains(d.Summary, `also logged "odd thing"`))
	}
	elsewhere := " 5; up@r1 5" + logged("odd thing")
	check(t, []row{
		{"an error on one node", described(odd+"up@c2 0", asUnknown).Title, "Controller c1 logged an error: odd thing"},
		{"on several", described(odd+"failed@c2 0", asUnknown).Title, "Controller logged an error: odd thing"},
		{"an exit", described(odd, asUnknown, func(c *finding.Linked) { c.Exits = true }).Title, "Controller exited with an error: odd thing"},
		{"ongoing", described(odd, asUnknown, func(c *finding.Linked) { logtest.SetStatus(&c.Course, diagnosis.Ongoing) }).Title, "Controller keeps logging an error: odd thing"},
		{"a warning", described("notice 0"+logged("odd thing"), asUnknown).Title, "Controller logged a warning: odd thing"},
		{"a long error is given in full", described("failed 0"+logged(long), asUnknown).Summary, `The full error is "` + long + `". This error does not match a known problem.`},
		{"a known reason explains it", described(`failed 0 | {"level":"error","msg":"cannot save","error":"no space left"}`, asUnknown).Summary, `The failed operation was logged as "cannot save". Full.`},
		{"and gives the steps", stepsOf("failed 0"+logged("no space left"), asUnknown), "List."},
		{"otherwise it is to be reported", stepsOf(odd, asUnknown), "Report."},
		{"a similar rule", stepsOf("failed 0"+logged("Unable to load the Widget Catalog file: odd"), asUnknown), "Compare it with that rule."},
		{"logged elsewhere as a finding began", preceded("failed" + elsewhere), "1 2 true"},
		{"logged earlier", preceded("failed 5; up@r1 4"), "1 false"},
		{"logged after it in the same log", preceded("failed 5; up 5"), "1 false"},
		{"a bug needs no other cause", preceded("bug" + elsewhere), "1 false"},
		{"nor does information", preceded("edit" + elsewhere), "1 false"},
		{"nor a fault", preceded("failed"+elsewhere, fault("gone", "c1")), "1 false"},
	})
}

func TestFindings_Checks(t *testing.T) {
	outcomes := func(failed bool, nodes ...string) (all []evidence.Outcome) {
		for i, n := range nodes {
			cited := evidence.Citation{Source: n + ".yaml", Line: 101 + i}
			all = append(all, evidence.Outcome{Check: evidence.SelfBootstrap, Failed: failed, Nodes: list(n), Cited: list(cited, cited)})
		}
		return all
	}
	failed := func(nodes ...string) any {
		d := One(finding.NewLinked(judge.Checks(candidates.FromChecks(newScope("failed 1 5 1"), outcomes(true, nodes...)))[0]), nil).Diagnosis
		return show(d.Summary, quoted(d))
	}
	excluded := func(log string, all []evidence.Outcome, options ...option) any {
		return each(ruledOut(linked(log, options...), all), func(r diagnosis.RuledOut) any { return show(r.Nodes, r.Source) })
	}
	passed := outcomes(false, "c1", "c2")
	check(t, []row{
		{"the file, and then the last three lines", failed("c1"), "c1 bootstraps. 101 3x3 4 5"},
		{"each sentence once, and the rest counted", failed("c2", "c2", "c3", "c4"), "c2 bootstraps. c3 bootstraps. The same check failed in 4 cases in total. 101 102 103 104"},
		{"a passed check is ruled out", excluded("failed 0; failed@c2 0", passed), "[[c1 c2] c1.yaml]"},
		{"also for a rule that it explains", excluded("failed@c2 0", passed, asRule("quorum")), "[[c2] c2.yaml]"},
		{"not if a node was not checked", excluded("failed 0; failed@c3 0", passed), "[]"},
		{"not if it failed elsewhere", excluded("failed 0", append(outcomes(true, "c3"), passed...)), "[]"},
		{"the failure of another check does not matter", excluded("failed 0", append(list(evidence.Outcome{Check: evidence.Expired, Failed: true}), passed...)), "[[c1] c1.yaml]"},
		{"not for a resolved finding", excluded("failed 0", passed, resolved), "[]"},
		{"not for an unrelated one", excluded("notice 0", passed), "[]"},
	})
}

func TestSignatures(t *testing.T) {
	// The finding is of the first signature, and the result is the entry for id.
	entry := func(id string, c *finding.Linked, others ...*finding.Scope) diagnosis.Signature {
		all := Signatures(&diagnosis.Result{Diagnoses: describeAll(c)}, append(list(c.Scope), others...), list(c))
		return all[slices.IndexFunc(all, func(s diagnosis.Signature) bool { return s.ID == id })]
	}
	ranged := linked("failed 1 5 1; failed; failed 6 effect="+string(effect.Applied), func(c *finding.Linked) { c.Scope.Since = minute(4) })
	quorum := linked("failed 5; notice 5; up 5 500 100", asRule("quorum"), occurring(5), resolved)
	beginsInside := linked("failed 5; up 5", asRule("quorum"), occurring(5), resolved, func(c *finding.Linked) {
		run := c.Scope.Of("up")[0]
		run.Count, run.LastAt = 100, minute(500)
	})
	check(t, []row{
		{"by severity and ID", each(Signatures(&diagnosis.Result{}, list(newScope("edit 0; vague 1; failed 2")), nil), func(s diagnosis.Signature) any { return s.ID }), "[failed vague edit]"},
		{"lines in the range or without a time", entry("failed", ranged).Count, 3},
		{"the earliest of all clusters", entry("failed", quorum, newScope("failed@c2 1")).First, minute(1)},
		{"each node once", entry("failed", linked("failed@c2 0 1 1; failed 2")).Nodes, "[c1 c2]"},
		{"explained by a rule", entry("notice", quorum).ExplainedBy, "quorum"},
		{"or the first of two", explainers(quorum.Scope, list(quorum, linked("failed 5", asRule("plain"), func(c *finding.Linked) { c.Scope = quorum.Scope })))["failed"], "plain"},
		{"but not in every cluster", entry("notice", quorum, newScope("notice@c2 1")).ExplainedBy, ""},
		{"a signature does not explain itself", entry("failed", linked("failed 0")).ExplainedBy, ""},
		{"it is not from a script", entry("failed", quorum).FromScript, false},
		{"mostly during an incident", entry("notice", quorum).InIncident, true},
		{"mostly outside", entry("up", quorum).InIncident, false},
		{"a run that only begins inside", entry("up", beginsInside).InIncident, false},
		{"a reported bug", entry("bug", linked("bug 0")).Title, "Failure"},
		{"an unreported one", entry("bug", linked("failed 0; bug 1")).Title, "Resembles a known bug: Failure"},
		{"covered by a quoted signature", entry("vague", linked("failed+vague 0")).Covered, true},
		{"not on every line", entry("vague", linked("failed+vague 0; vague+notice 1")).Covered, false},
		{"a bug is covered by a warning", entry("bug", linked("failed 0; bug+notice 1")).Covered, true},
		{"not by information or another bug", entry("bug", linked("failed 0; up+bug+open-bug 1")).Covered, false},
	})
}

func TestFindings_Dials(t *testing.T) {
	dials := func(services []string, options ...option) any {
		log := ""
		for _, service := range services {
			log += "dial@t-" + service + " 0 9 1 at=client went=failed why=host~nobody-hosts service=" + service + ";"
		}
		c := linked("failed 0; failed@c2 0", append(options, asRule("quorum"))...)
		c.Scope.Dials, c.Nodes = traceDials(log), list("c1")
		c.Best.Evidence = c.Scope.Dials.Facts
		d := One(c, nil).Diagnosis
		return show(d.Dial != nil, d.Nodes, d.Headline, placeholderValues(c)("dial.services"))
	}
	consequence := causedBy(linked("notice 0"))
	check(t, []row{
		{"no dial fails", dials(nil), "false [c1] No quorum"},
		{"a cause keeps its headline", dials(list("mail", "wiki")), "true [c1 c2] No quorum"},
		{"so does a consequence for one service", dials(list("wiki"), consequence), "true [c1 c2] No quorum"},
		{"one for several lists them instead", dials(list("mail", "wiki"), consequence), "true [c1 c2] mail and wiki"},
	})
}
