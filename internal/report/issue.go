package report

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const (
	issueBytes    = 4_000
	maxIssueProse = 700 // bytes of one paragraph
	issueWidth    = 90  // of a quote; a code block does not wrap, and the error is at the end
)

// Issue writes a short post for an issue or a forum: the incident, its evidence and impact, the versions and what
// changed. It ends with a note about the attached bundle, which has the given name, size and manifest.
func Issue(w io.Writer, p Page, name string, size int64, manifest *diagnosis.Manifest) error {
	r := sanitizeResult(p.Result)
	a := summary.ForResult(r)
	m := &markdownBuilder{cite: summary.NewCiter(r)}
	evidence := issueEvidence(r, a)
	if a.CountsIncidents() {
		lead := a.About(r, a.Finding)
		a.Headline, a.Subtitle = lead.Headline, lead.Subtitle
	}

	m.writeHeadline(r, a)
	m.writeParagraphs(a.Shorten(cmp.Or(a.Cause, a.Explanation), maxIssueProse))
	if evidence != "" {
		m.writeCodeBlock(evidence, "", "text")
	}

	var changes, unrecognized, others []string
	if d := a.Finding; d != nil {
		if impact := cmp.Or(a.Impact, summary.ImpactStatement(d), listImpact(d)); impact != "" {
			m.printf("**Impact:** %s\n\n", escapeProse(summary.ElideMiddleBytes(impact, maxIssueProse)))
		}
		m.writeParagraphs(failingDial(r, d).String())
		m.writeTurns(a.TurnsBelowHeadline())
		m.writeMembers(a.Members)
		for _, e := range d.Changes {
			changes = append(changes, m.cite.DescribeChange(&e))
		}
		if len(changes) == 0 {
			changes = []string{"zlog linked no restart or configuration change to this incident."}
		}
	}

	for _, u := range a.Unrecognized {
		unrecognized = append(unrecognized, issueQuote(m.cite.QuoteUnknown(&u), ""))
	}
	for _, row := range a.Rows {
		if row.Finding != a.Finding {
			others = append(others, row.When+": "+row.Title)
		}
	}

	sections := []*briefSection{
		{heading: "Unrecognized messages", fenced: true, percent: 50, items: unrecognized},
		{heading: "Versions", percent: 15, items: bullets(versionGroups(r.Nodes))},
		{heading: "What changed", percent: 15, items: bullets(changes)},
		{heading: "Other incidents", percent: 10, items: bullets(others)},
		{heading: "Limits", percent: 10, items: bullets(a.Limitations)},
	}
	footer := attachmentNote(name, size, manifest) + "\n" + provenanceLine(r) + "\n"
	if r.Redaction != nil && slices.Contains([]string{"standard", "strict"}, r.Redaction.Mode) {
		footer += "\nNames of the form service-N or identity-N are aliases. Please use them unchanged in replies.\n"
	}

	fitSections(sections, max(issueBytes-m.b.Len()-len(footer), issueBytes/4))
	for _, s := range sections {
		m.printf("%s", s.render())
	}
	_, err := io.WriteString(w, m.b.String()+footer)
	return err
}

// listImpact describes the impact of a finding that has no statement of it.
func listImpact(d *diagnosis.Diagnosis) string {
	var b strings.Builder
	for _, tally := range cmp.Or(d.Impact, &diagnosis.Impact{}).Dials {
		fmt.Fprintf(&b, "Of the dials to %s, %s failed. ", tally.Service, tally.Amount())
	}
	return strings.TrimSpace(b.String() + briefImpact(d))
}

// versionGroups returns a line for each kind and version of node. Nodes of unknown version come last.
func versionGroups(nodes []diagnosis.Node) []string {
	groups := map[string][]string{}
	var lines, unknown []string
	for _, n := range nodes {
		if n.Version == "" {
			unknown = append(unknown, n.Name)
			continue
		}
		key := strings.TrimSpace(string(n.Kind) + " " + n.Version)
		groups[key] = append(groups[key], n.Name)
	}

	for _, key := range slices.Sorted(maps.Keys(groups)) {
		lines = append(lines, key+": "+textutil.AndAtMost(groups[key], maxNamedNodes, "more"))
	}
	if len(unknown) > 0 {
		lines = append(lines, "not logged: "+textutil.AndAtMost(unknown, maxNamedNodes, "more"))
	}
	return lines
}

// issueEvidence quotes the lines that the sender saw in the terminal, starting with the one that decides the finding.
func issueEvidence(r *diagnosis.Result, a *summary.Answer) string {
	terminal := newTextReport(r, TextOptions{})
	terminal.writeDefaultOutput(a)
	var b strings.Builder
	for _, l := range a.DecidingFirst(terminal.quoted) {
		b.WriteString(issueQuote(terminal.cite.Quote(l), a.QuoteContext()))
	}
	return b.String()
}

func issueQuote(q summary.Quote, context string) string {
	message := shortQuote(&q, context)
	quote := textutil.Escape(strings.TrimSpace(q.Location + " " + q.At + " " + q.Annotate(message)))
	return strings.Join(textutil.Wrap(quote, issueWidth), "\n    ") + "\n"
}

// attachmentNote says which archive is attached, and what is missing from it.
func attachmentNote(name string, size int64, m *diagnosis.Manifest) string {
	var b strings.Builder
	lines, kept := 0, 0
	for _, f := range m.Files {
		lines += f.Lines
		kept += f.Kept
	}

	fmt.Fprintf(&b, "**Attached:** `%s` (%s), with the full report. `zlog diagnose` can read it. ",
		strings.ReplaceAll(name, "`", "'"), textutil.Size(size))
	if kept >= lines {
		fmt.Fprintf(&b, "It contains all %s log lines.", textutil.Thousands(lines))
	} else {
		fmt.Fprintf(&b, "It contains %s of the %s log lines.", textutil.Thousands(kept),
			textutil.Thousands(lines))
		if m.Why != "" {
			fmt.Fprintf(&b, " It was reduced because %s. Counts taken from it may be too low.",
				escapeMarkdown(m.Why))
		}
	}

	b.WriteString("\n")
	for _, a := range m.Checklist {
		if a.State != "present" {
			fmt.Fprintf(&b, "- Not included: %s\n", escapeMarkdown(sanitize(a.What)))
		}
	}
	return b.String()
}
