package tui

import (
	"fmt"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

func (p *plain) overview() {
	r := p.m.result
	share := ""
	if p.m.now.Share < 1 {
		share = fmt.Sprintf(" Based on the first %.0f percent of the input; still reading.", 100*p.m.now.Share)
	}
	p.say("Verdict: %s. %s. %s.%s", r.Verdict, plural(len(r.Diagnoses), "finding"), strings.ReplaceAll(bare(p.m.extent()), " "+p.m.g.dot+" ", ", "), share)
}

func (p *plain) step(d int) { p.finding(p.at + 1 + d) }

func (p *plain) findings() {
	p.overview()
	for i := range p.m.result.Diagnoses {
		d := &p.m.result.Diagnoses[i]
		p.say("%d: %s, %s, %s. %s", i+1, d.Severity, d.Role, clean(summary.Title(d)), clean(strings.Join(d.Nodes, ", ")))
	}
}

// printFinding prints finding n, counting from 1, and makes it the current finding.
func (p *plain) finding(n int) {
	all := p.m.result.Diagnoses
	if n < 1 || n > len(all) {
		p.say("There is no finding %d. The logs have %s.", n, plural(len(all), "finding"))
		return
	}
	d := &all[n-1]
	p.at = n - 1
	if !d.First.IsZero() {
		p.m.at = d.First.Time
	}
	p.say("Finding %d of %d: %s.", n, len(all), clean(summary.Title(d)))
	p.say("Severity %s, %s, %s, on %s, %s.", d.Severity, strings.ReplaceAll(string(d.Role), "-", " "), d.Confidence, clean(strings.Join(d.Nodes, ", ")), span(d.First.Time, d.Last.Time))
	p.labeled("Summary", d.Summary)
	p.labeled("Cause", d.Cause)
	for i, s := range d.Remediation {
		p.labeled(fmt.Sprintf("Step %d", i+1), s.Says())
		p.labeled("Warning", s.Danger)
		p.copyable("Command", s.Command)
	}
	for _, c := range d.Confirm {
		p.copyable("To confirm, run this read-only command", c.Command)
		p.labeled("Expected result", c.Expect)
	}
	for _, r := range d.Rivals {
		p.labeled("Other possible cause", r.Cause)
		p.labeled("Check", r.Tell)
	}
	p.labeled("Prevention", d.Prevention)
	for _, r := range d.References {
		p.labeled("See", r)
	}
	p.say("Evidence: %s.", plural(len(d.Evidence), "line"))
}

func (p *plain) labeled(label, text string) {
	if text != "" {
		p.say("%s: %s", label, clean(text))
	}
}

func (p *plain) copyable(label, text string) {
	if text != "" {
		p.whole("%s: %s", label, clean(text))
	}
}

// currentFinding returns the finding that commands apply to, or nil if there are no findings.
func (p *plain) diagnosis() *diagnosis.Diagnosis {
	if all := p.m.result.Diagnoses; p.at < len(all) {
		return &all[p.at]
	}
	return nil
}

// copy copies command n of the current finding, or its default command if n is empty.
func (p *plain) copy(n string) {
	all := offers(p.diagnosis())
	if len(all) == 0 {
		p.say("This finding has no command.")
		return
	}
	at := choose(all)
	if n != "" {
		if at = number(n) - 1; at < 0 || at >= len(all) {
			p.say("There is no command %s; the finding has %s.", clean(n), plural(len(all), "command"))
			return
		}
	}
	p.run(p.m.copyOffer(all[at]))
}

func (p *plain) evidence() {
	d := p.diagnosis()
	if d == nil {
		p.say("There are no findings.")
		return
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		p.say("%d: %s %s, %s. %s", i+1, full(e.Time.Time), clean(e.Node), clean(report.Message(e.Text)), p.m.place(e.Source, e.Line))
	}
}

func (p *plain) open(n int) {
	d := p.diagnosis()
	if d == nil || n < 1 || n > len(d.Evidence) {
		p.say("There is no line %d in the evidence.", n)
		return
	}
	p.m.open(d.Evidence[n-1].Source, d.Evidence[n-1].Line)
	p.note()
	p.lines()
}

const plainPage = 20

// printLogPage prints plainPageSize records starting at the cursor and moves the cursor past them.
func (p *plain) lines() {
	l, n := p.m.log, p.m.log.count(p.m)
	l.n = n
	if n == 0 {
		for _, t := range l.empty(p.m, 100) {
			p.say("%s", strings.TrimSpace(t))
		}
		return
	}
	if !l.has && !p.m.at.IsZero() {
		l.enter(p.m)
	}
	var ids []uint32
	for r := l.cur; r < min(l.cur+plainPage, n); r++ {
		ids = append(ids, l.at(p.m, r))
	}
	for _, e := range p.m.opt.Log.Events(ids) {
		p.whole("%s %s %s: %s", clock(e.Time), clean(p.m.node(e.Source, e.Stream)), e.Level, p.m.message(&e))
	}
	p.say("Shown up to line %s of %s.", count(l.cur+len(ids)), count(n))
	l.goTo(p.m, l.cur+plainPage, false)
	p.last = "log"
}

func (p *plain) jump(least event.Level) {
	p.m.log.n = p.m.log.count(p.m)
	p.run(p.m.log.level(p.m, 1, least))
	p.here()
}

// printCurrentLine prints the record under the cursor and its meaning.
func (p *plain) here() {
	l := p.m.log
	if !l.has {
		return
	}
	e := p.m.opt.Log.Events([]uint32{l.id})[0]
	p.whole("%s %s %s: %s", clock(e.Time), clean(p.m.node(e.Source, e.Stream)), e.Level, p.m.message(&e))
	if k := p.m.meaning(l.id, &e); k.ID != "" {
		p.labeled("Meaning", k.Title+". "+k.Means)
		p.labeled("Harmless?", p.m.harmless(k, &e))
	}
}

func (p *plain) search(text string) {
	p.m.view = viewLog
	if text == "" {
		p.run(p.m.log.nextHit(p.m, 1, false))
	} else {
		q, err := p.m.parse(text)
		if err != nil {
			p.say("%s", err)
			return
		}
		p.run(p.m.searchFor(q))
	}
	if len(p.m.log.search.ids) > 0 {
		p.say("%s.", p.m.log.found(p.m))
		p.here()
	}
	p.last = "search"
}

func (p *plain) filter(text string) {
	p.m.view = viewLog
	q, err := p.m.parse(text)
	if err != nil {
		p.say("%s", err)
		return
	}
	p.run(p.m.filterBy(q))
	if q != nil {
		p.say("%s.", p.m.log.filtered(p.m))
		if doubt := q.doubt(p.m); doubt != "" {
			p.say("%s", doubt)
		}
	}
	p.m.log.cur = 0
}

func (p *plain) timeline() {
	if len(p.m.now.Story) == 0 {
		p.say("No events found.")
	}
	for i := range p.m.now.Story {
		o := &p.m.now.Story[i]
		times := ""
		if o.Count > 1 {
			times = ", " + count(o.Count) + " times"
		}
		p.say("%s %s %s%s", clock(o.Time.Time), clean(o.Node), clean(o.What), times)
	}
}

func (p *plain) nodes() {
	if p.m.now.States == nil {
		p.say("No nodes found yet.")
		return
	}
	p.say("At %s:", full(p.m.at))
	for _, s := range p.m.now.States(p.m.at) {
		p.say("%s", stateText(&s))
	}
}

func (p *plain) unknown() {
	if !p.m.understood() {
		p.say("No lines could be parsed.")
	} else if len(p.m.result.Unrecognised) == 0 {
		p.say("There are no unrecognized warnings or errors.")
	}
	for i := range p.m.result.Unrecognised {
		u := &p.m.result.Unrecognised[i]
		p.say("%s, %s: %s. First at %s.", plural(u.Count, "line"), u.Level, clean(u.Template), p.m.place(u.Source, u.Line))
	}
}

func (p *plain) sources() {
	for i := range p.m.result.Sources {
		p.say("%s", p.m.describe(&p.m.result.Sources[i]))
	}
}

func (m *Model) describe(s *diagnosis.Source) string {
	t := m.source(s.Name) + ": "
	if s.Error != "" {
		t += "error: " + clean(s.Error) + "; "
	}
	t += plural(s.Lines, "line") + ", " + plural(s.Events, "event") + ", " + count(s.Unparsed) + " not parsed"
	for _, g := range s.Gaps {
		t += "; gap " + span(g.From.Time, g.To.Time) + ": " + clean(g.Reason)
	}
	return t + "."
}
