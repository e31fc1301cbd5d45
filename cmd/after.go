package cmd

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/bundle"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/fileio"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/rules"
)

// after says what became of the findings of an earlier report, or of the one in a ticket, by logs that are newer.
func (e *env) after(c *cobra.Command, in *input, earlier string, paths []string, outs []output) error {
	for _, o := range outs {
		if o.kind != "text" && o.kind != "json" {
			return fmt.Errorf("--after: -o %s: want text or json", o.kind)
		}
	}
	old, err := e.earlierReport(earlier)
	if err != nil {
		return fmt.Errorf("--after %s: %w", earlier, err)
	}
	set, err := e.ruleSet(in.rules)
	if err != nil {
		return err
	}
	o, err := e.diagnose(c, in, paths)
	if err != nil {
		return err
	}
	f := followUp(set, old, o)
	if e.code = fateCode(f); o.Failed {
		e.code = exitTrouble
	}
	return e.either(outs, f, func() error { return report.FollowUp(e.out, f, e.textOptions()) })
}

// fateCode is 1 if something is still there or new, 2 if it is too early to say, 0 if all is mended.
func fateCode(f *diagnosis.FollowUp) int {
	code := exitOK
	for _, o := range slices.Concat(f.Findings, f.New) {
		switch o.Fate {
		case diagnosis.StillThere, diagnosis.IsNew:
			return exitFound
		case diagnosis.TooEarly:
			code = exitTrouble
		}
	}
	return code
}

// earlierReport reads a JSON report, or that of a ticket.
func (e *env) earlierReport(name string) (*diagnosis.Result, error) {
	data, err := fileio.ReadText(name, mostBaseline)
	if info, statErr := os.Stat(name); statErr != nil || err != nil && !info.IsDir() {
		return nil, cmp.Or(statErr, err)
	}
	r := &diagnosis.Result{}
	if err != nil || json.Unmarshal(data, r) != nil {
		data, err := bundle.ReadReport(name)
		if err != nil || json.Unmarshal(data, r) != nil {
			return nil, fmt.Errorf("not a zlog JSON report or bundle; create one with zlog report -o report.json: %w", cmp.Or(err, fs.ErrInvalid))
		}
	}
	if r.Schema != diagnosis.Schema {
		return nil, fmt.Errorf("not a zlog report: schema %q, want %q", r.Schema, diagnosis.Schema)
	}
	return r, nil
}

// comparison holds an earlier report against later logs.
type comparison struct {
	set   *rules.Set
	old   *diagnosis.Result
	now   *analysis.Outcome
	ends  time.Time         // of the earlier report's logs
	until time.Time         // of the later ones
	nodes map[string]string // the earlier report's nodes → as the later logs call them
}

func followUp(set *rules.Set, old *diagnosis.Result, now *analysis.Outcome) *diagnosis.FollowUp {
	c := &comparison{set: set, old: old, now: now, ends: old.End(), until: now.Result.End(), nodes: map[string]string{}}
	for i := range old.Nodes {
		c.nodes[old.Nodes[i].Name] = c.today(&old.Nodes[i])
	}
	f := &diagnosis.FollowUp{Schema: diagnosis.FollowUpSchema, Earlier: diagnosis.Time{Time: c.ends}, Until: diagnosis.Time{Time: c.until},
		Findings: []diagnosis.Outcome{}, New: []diagnosis.Outcome{}}
	for _, d := range summary.Findings(old) {
		f.Findings = append(f.Findings, c.fate(d))
	}
	for _, d := range summary.Findings(now.Result) {
		known := slices.ContainsFunc(old.Diagnoses, func(o diagnosis.Diagnosis) bool { return c.showsAgain(&o, d) })
		if !known && d.Last.After(c.ends) && d.Status != diagnosis.Over {
			f.New = append(f.New, diagnosis.Outcome{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes, Fate: diagnosis.IsNew, Line: lastShown(d)})
		}
	}
	return f
}

// today gives what the later logs call a node, "" if they have none of its. A log that does not name its writer is of the only node.
func (c *comparison) today(n *diagnosis.Node) string {
	nodes := c.now.Result.Nodes
	for _, same := range []func(m *diagnosis.Node) bool{
		func(m *diagnosis.Node) bool { return m.Name == n.Name },
		func(m *diagnosis.Node) bool { return m.ID != "" && m.ID == n.ID },
		func(m *diagnosis.Node) bool {
			return (m.ID == "" || n.ID == "") && len(nodes) == 1 && len(c.old.Nodes) == 1
		},
	} {
		for i := range nodes {
			if same(&nodes[i]) && len(nodes[i].Sources) > 0 {
				return nodes[i].Name
			}
		}
	}
	return ""
}

// fate says what became of a finding.
func (c *comparison) fate(d *diagnosis.Diagnosis) diagnosis.Outcome {
	out := diagnosis.Outcome{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes}
	var nodes []string
	for _, n := range d.Nodes {
		if now := c.nodes[n]; now != "" {
			nodes = append(nodes, now)
		}
	}
	seen, again := lastTrouble(d), (*diagnosis.Diagnosis)(nil)
	for i := range c.now.Result.Diagnoses {
		if n := &c.now.Result.Diagnoses[i]; c.showsAgain(d, n) && lastTrouble(n).After(seen) && (len(d.Nodes) == 0 || slices.ContainsFunc(n.Nodes, func(n string) bool { return slices.Contains(nodes, n) })) {
			seen, again = lastTrouble(n), n
		}
	}
	if again != nil && again.Status == diagnosis.Over {
		seen = again.Until.Add(-1) // the line that ended it counts
	}
	line, words := c.recovery(d, nodes, seen)
	switch {
	case line != nil:
		out.Fate, out.Line = diagnosis.Mended, line
	case again != nil && again.Status != diagnosis.Over:
		out.Fate, out.Line = diagnosis.StillThere, lastShown(again)
	case again != nil && again.Until.After(c.ends):
		out.Fate, out.Line = diagnosis.Mended, c.ended(again)
	case d.Status == diagnosis.Over || again != nil:
		out.Fate = diagnosis.WasOver
	default:
		out.Fate, out.Wait = diagnosis.TooEarly, c.wait(d, nodes, words)
	}
	return out
}

// ended gives the line with which a finding was over: the first from then on that one of its nodes wrote.
func (c *comparison) ended(d *diagnosis.Diagnosis) *diagnosis.Evidence {
	var first *event.Match
	for _, m := range c.now.Story.Matches {
		if slices.Contains(d.Nodes, m.Node) && !m.Time.Before(d.Until.Time) && (first == nil || m.Time.Before(first.Time)) {
			first = m
		}
	}
	if first == nil {
		return lastShown(d)
	}
	return c.evidence(first)
}

// lastTrouble gives when a diagnosis was seen last; its evidence may go on until all was well.
func lastTrouble(d *diagnosis.Diagnosis) time.Time {
	if n := len(d.Occurrences); n > 0 {
		return d.Occurrences[n-1].Last.Time
	}
	return d.Last.Time
}

// showsAgain says whether a later finding is an earlier one, or of lines that showed that one: fewer of them may not tell its cause.
func (c *comparison) showsAgain(d, now *diagnosis.Diagnosis) bool {
	alarming := func(e diagnosis.Evidence) bool {
		sig := c.set.Signature(e.Signature)
		return sig != nil && sig.Severity.Rank() >= diagnosis.Warning.Rank()
	}
	return now.ID == d.ID || slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
		return alarming(e) && slices.ContainsFunc(now.Evidence, func(n diagnosis.Evidence) bool {
			return e.Signature == n.Signature || alarming(n) && len(e.Text) > alike && strings.HasPrefix(n.Text, e.Text[:alike])
		})
	})
}

// alike is how many bytes two records share that say the same.
const alike = 40

// recovery gives the line that shows that a finding is over on all nodes that it was about, and what such lines say.
func (c *comparison) recovery(d *diagnosis.Diagnosis, nodes []string, seen time.Time) (*diagnosis.Evidence, []string) {
	if d.Status == diagnosis.Over && !d.Until.Before(seen) {
		return nil, nil
	}
	var well []*event.Match
	var words []string
	for _, p := range c.now.Story.Parts() {
		v := p.Case()
		lines, says := c.set.Recovered(&rules.Case{Matches: v.Matches, Facts: v.Facts, Nodes: v.Nodes, Whose: p.Called},
			rules.Earlier{ID: d.ID, Nodes: nodes, Since: seen, Named: c.speaksOf(d)})
		well, words = append(well, lines...), says
	}
	if len(well) == 0 || len(nodes) < len(d.Nodes) && !c.anywhere(d.ID) {
		return nil, words
	}
	m := well[0]
	if !c.anywhere(d.ID) {
		for _, n := range nodes { // the last of them to be well
			i := slices.IndexFunc(well, func(m *event.Match) bool { return m.Node == n })
			if i < 0 {
				return nil, words
			}
			if well[i].At.After(m.At) {
				m = well[i]
			}
		}
	}
	return c.evidence(m), words
}

// anywhere says whether one line of any node shows that a finding is over.
func (c *comparison) anywhere(id string) bool {
	dg := c.set.Diagnosis(id)
	return dg != nil && slices.ContainsFunc(dg.Over, func(s rules.Step) bool { return s.On == "" })
}

// speaksOf says whether the earlier report names a value where it tells of a finding.
func (c *comparison) speaksOf(d *diagnosis.Diagnosis) func(string) bool {
	return func(v string) bool {
		return v != "" && (slices.ContainsFunc(c.old.Nodes, func(n diagnosis.Node) bool {
			return slices.Contains(d.Nodes, n.Name) && (v == n.Name || v == n.ID || v == n.Address)
		}) || slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return strings.Contains(e.Text, v) }))
	}
}

// evidence makes a line of a match; of a fact the line that it rests on last.
func (c *comparison) evidence(m *event.Match) *diagnosis.Evidence {
	says := ""
	if _, fact := m.Fact(); fact && len(m.Because) > 0 {
		m = m.Because[len(m.Because)-1]
	}
	if sig := c.set.Signature(m.Signature); sig != nil {
		says = sig.Title
	}
	r := diagnosis.Result{Sources: c.now.Result.Sources, Diagnoses: []diagnosis.Diagnosis{{Evidence: []diagnosis.Evidence{{Source: m.Source, Line: m.Line, Node: m.Node,
		Time: diagnosis.Time{Time: m.Time}, Last: diagnosis.Time{Time: m.Last}, Signature: m.Signature, Says: says, Text: m.Text, Count: m.Count}}}}}
	r.TurnLines()
	return &r.Diagnoses[0].Evidence[0]
}

// lastShown gives the line by which a diagnosis was seen last.
func lastShown(d *diagnosis.Diagnosis) *diagnosis.Evidence {
	var last *diagnosis.Evidence
	for i := range d.Evidence {
		if e := &d.Evidence[i]; last == nil || e.Last.After(last.Last.Time) {
			last = e
		}
	}
	return last
}

// wait says what would tell whether a finding is over.
func (c *comparison) wait(d *diagnosis.Diagnosis, nodes, words []string) string {
	missing := slices.DeleteFunc(slices.Clone(d.Nodes), func(n string) bool { return c.nodes[n] != "" })
	switch {
	case !c.until.After(c.ends):
		return "These logs end no later than the earlier report. Export the current logs."
	case len(missing) > 0 && (len(nodes) == 0 || !c.anywhere(d.ID)):
		return "Include the log from " + strings.Join(missing, ", ") + "."
	case len(words) > 0:
		on := ""
		if !c.anywhere(d.ID) {
			on = " from " + strings.Join(nodes, ", ")
		}
		return fmt.Sprintf("Not seen again. Wait for a message%s that shows recovery: %s.",
			on, strings.Join(words[:min(3, len(words))], "; "))
	case len(d.Confirm) > 0:
		return fmt.Sprintf("Not seen again, but nothing shows a recovery. Run `%s`. If the problem persists, expect: %s",
			d.Confirm[0].Command, d.Confirm[0].Expect)
	}
	return "Not seen again, but nothing shows a recovery. Retry the operation that failed, then check again."
}
