package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// currentFinding returns the finding that commands apply to, or nil if none is selected.
func (p *plainSession) currentFinding() *diagnosis.Diagnosis { return p.m.answer.finding }

// number returns the number by which the user selects in.
func (p *plainSession) number(in *incident) int { return slices.Index(p.m.incidents().all, in) + 1 }

func (p *plainSession) printOverview() {
	share := ""
	if p.m.latest.Share < 1 {
		share = fmt.Sprintf(" Based on the first %.0f percent of the input; still reading.", 100*p.m.latest.Share)
	}
	a := p.m.overallSummary()
	p.printWrapped("Verdict: %s. %s. %s.%s", p.m.result.Verdict, plural(p.m.incidents().count, "incident"),
		spoken(stripANSI(p.m.inputSizeText())), share)
	if label := summary.ZoneLabel(p.m.result); label != "" {
		p.printWrapped("Times are in %s.", label)
	}
	if p.m.assumesZone {
		p.printWrapped("%s.", assumedZone)
	}
	if a.Finding == nil || a.Headline != summary.Title(a.Finding) {
		p.printWrapped("%s", sanitize(summary.EnsurePeriod(a.Headline)))
	}
	if a.Finding == nil {
		p.printLabeled("Summary", a.Explanation)
	}
	for _, note := range slices.Concat(a.Alerts, a.Limitations, a.Suppressed, a.Notes, a.Details) {
		p.printLabeled("Note", note)
	}
}

// spoken replaces the separators in s with commas.
func spoken(s string) string { return strings.NewReplacer(" · ", ", ", " - ", ", ").Replace(s) }

func (p *plainSession) stepFinding(d int) {
	p.printFinding(p.m.incidents().index(p.m.answer.chosen) + 1 + d)
}

// printFindings lists the incidents, and then the findings that belong to none.
func (p *plainSession) printFindings() {
	list := p.m.incidents()
	for i, in := range list.all {
		if i < list.count {
			effects := ""
			if n := in.countEffects(); n > 0 {
				effects = " " + plural(n, "effect") + "."
			}
			p.printWrapped("Incident %d: %s %s, %s.%s", i+1, sanitize(summary.EnsurePeriod(in.Title)),
				textutil.Capitalize(string(in.Finding.Severity)),
				spoken(p.m.overallSummary().Clock.When(in.Finding)), effects)
		} else if in.cause == nil {
			p.printWrapped("Finding %d, not an incident: %s", i+1, p.describeFinding(in.Finding))
		}
	}
}

// describeFinding returns the title, nodes, status and time of d as sentences.
func (p *plainSession) describeFinding(d *diagnosis.Diagnosis) string {
	facts := describeTime(p.m.overallSummary().Clock, d)
	if len(d.Nodes) > 0 {
		facts = strings.TrimSuffix("on "+strings.Join(d.Nodes, ", ")+"; "+facts, "; ")
	}
	return sanitize(summary.EnsurePeriod(d.TitleOfAll()) + " " +
		summary.EnsurePeriod(textutil.Capitalize(spoken(facts))))
}

// printFinding prints finding n, counting from 1, and makes it the current finding.
func (p *plainSession) printFinding(n int) {
	list := p.m.incidents()
	if n < 1 || n > len(list.all) {
		p.printWrapped("There is no finding %d. The logs have %s.", n, plural(len(list.all), "finding"))
		return
	}

	in := list.all[n-1]
	d := in.Finding
	a := p.m.summaryOf(d)
	p.selectIncident(in.key())

	name := fmt.Sprintf("Finding %d", n)
	if n <= list.count {
		name = fmt.Sprintf("Incident %d of %d", n, list.count)
	} else if in.cause != nil {
		name += fmt.Sprintf(", an effect of finding %d", p.number(in.cause))
	}
	p.printLabeled(name, summary.EnsurePeriod(a.Headline))
	p.printLabeled("Status", summary.EnsurePeriod(spoken(a.Subtitle)))
	p.printLabeled("Summary", a.Cause)
	p.printLabeled("Impact", a.Impact)

	for _, row := range a.Turns {
		p.printLabeled("At "+row.At, row.What)
	}
	for i := 0; a.Members != nil && i < len(a.Members.Rows); i++ {
		row := a.Members.Rows[i]
		p.printLabeled("Member", fmt.Sprintf("%s, %s, %s.", row.Name, row.Suffrage, row.State))
	}
	if d.Dial != nil {
		p.printLabeled("Dial path", describeDialPath(d.Dial.Path))
	}

	p.printChain(in.chain(d))
	if len(d.Occurrences) > 1 {
		p.printWrapped("It occurred %d times. Type occurrence to list them.", len(d.Occurrences))
	}

	p.printSections(slices.Concat(a.Plan(), summary.Causes(d), p.m.cite().Reasoning(d), summary.Background(d)))
	p.printWrapped("Rule %s. Evidence: %s.", sanitize(summary.DescribeRule(d)), plural(len(d.Evidence), "line"))
}

func (p *plainSession) selectIncident(key incidentKey) {
	p.m.answer.selectIncident(p.m, key)
	p.m.answer.selectBestEvidence(p.m)
}

// printChain prints the nodes that are involved in an incident, and what each finding in it led to.
func (p *plainSession) printChain(root *chainLink) {
	var nodes []string
	for _, l := range p.m.answer.lanes {
		if l.part < peer {
			nodes = append(nodes, l.Node)
		}
	}
	if len(nodes) > 0 && len(p.m.answer.lanes) > 1 {
		p.printLabeled("Nodes involved", strings.Join(nodes, ", ")+".")
	}
	for _, e := range root.descendants() {
		cause := "It"
		if e.incident.cause != root.incident {
			cause = fmt.Sprint("Finding ", p.number(e.incident.cause))
		}
		p.printWrapped("%s led to finding %d: %s", cause, p.number(e.incident), p.describeFinding(e.finding))
	}
}

// printOccurrence selects and prints occurrence n of the current finding, or lists them all if n is empty.
func (p *plainSession) printOccurrence(n string) {
	list := p.m.incidents()
	at := list.index(p.m.answer.chosen)
	if at < 0 || len(list.all[at].Finding.Occurrences) < 2 {
		p.printWrapped("No finding that recurred is selected.")
		return
	}
	in, chosen := list.all[at], atoiOrZero(n)
	all := in.Finding.Occurrences
	if n != "" && (chosen < 1 || chosen > len(all)) {
		p.printWrapped("There is no occurrence %s; the finding has %d.", sanitize(n), len(all))
	}
	for i, o := range all {
		if n == "" || i+1 == chosen {
			p.printLabeled(fmt.Sprint("Occurrence ", i+1), spoken(p.m.describeOccurrence(in, o))+".")
		}
		if i+1 == chosen {
			p.selectIncident(in.occurrenceKey(o))
			p.printChain(in.chain(p.currentFinding()))
		}
	}
}

// describeDialPath returns the hops of a dial in words.
func describeDialPath(hops []diagnosis.Hop) string {
	states := map[diagnosis.StepState]string{
		diagnosis.StepOK: " passed", diagnosis.StepFailed: " failed", diagnosis.StepNotSeen: " not seen",
	}
	labels := report.HopLabels(hops)
	for i := range labels {
		labels[i] = afterSeparator(labels[i], " ") + states[hops[i].State]
	}
	return strings.Join(labels, ", ") + "."
}

// printSections prints each item after a label, so that it makes sense when read aloud on its own.
func (p *plainSession) printSections(sections []summary.Section) {
	for _, s := range sections {
		p.printWrapped("%s", s.Preface)
		for _, item := range s.Items {
			label := cmp.Or(item.Label, s.Label, s.Title)
			if s.Kind == summary.KindSteps {
				p.printLabeled(label+" "+item.Position.Label(), item.Text)
				p.printLabeled("Warning", item.Warning)
				p.printCommand("Command", item.Command)
				p.printCommand("Write", item.Write)
				p.printWrapped("%s", sanitize(item.Check))
				continue
			}
			p.printLabeled(label, strings.TrimSpace(item.Text+" "+item.See))
			p.printCommand(label, item.Command)
			p.printWrapped("%s", sanitize(item.Check))
		}
		p.printWrapped("%s", s.Note)
	}
}

// printLanes prints the periods in which an involved node was down, had no leader or had lost a connection, if they
// overlap the current finding.
func (p *plainSession) printLanes() {
	d, clock := p.currentFinding(), p.m.overallSummary().Clock
	if d == nil {
		return
	}
	from, to := latestOccurrenceRange(d)
	period := func(node, what string, a diagnosis.Time, until string, b diagnosis.Time) {
		if !b.Before(from) && (!a.After(to) || d.Status == diagnosis.Ongoing) {
			p.printWrapped("%s %s from %s %s %s.", sanitize(node), sanitize(what), clock.At(a), until, clock.At(b))
		}
	}
	states := map[diagnosis.LaneState]string{diagnosis.LaneDown: "was down", diagnosis.LaneSeeking: "had no leader"}
	for _, l := range p.m.answer.lanes {
		if l.part == uninvolved {
			break
		}
		for _, s := range l.Spans {
			if what := states[s.State]; what != "" {
				period(l.Node, what, s.From, "to", s.To)
			}
		}
		for _, link := range l.Links {
			until := "to"
			if link.Unknown {
				until = "until at least"
			}
			period(l.Node, "had no connection to "+cmp.Or(link.Peer, "a peer"), link.From, until, link.To)
		}
	}
}
