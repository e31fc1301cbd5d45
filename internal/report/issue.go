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
	issueWidth        = 90 // of a quote; a code block does not wrap, and the error is at the end
	maxUnsortedQuotes = 3
)

// Issue writes a short post for an issue or a forum: the summary that opens a report, and a note about the attached
// bundle, which has the given name, size and manifest.
func Issue(w io.Writer, p Page, name string, size int64, manifest *diagnosis.Manifest) error {
	r := sanitizeResult(p.Result)
	m := &markdownBuilder{cite: summary.NewCiter(r)}
	m.writeObservations(r, m.writeOpening(r))
	_, err := io.WriteString(w, m.b.String()+attachmentNote(name, size, manifest))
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
		showsNoProcess := n.Unnamed && n.Kind == diagnosis.UnknownKind && n.State == diagnosis.MemberUnknown
		if n.Version == "" && (n.Name == diagnosis.ThisNode || showsNoProcess) {
			continue
		}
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

// issueEvidence quotes the lines that the sender saw in the terminal. The one that decides the finding is first,
// unless they are few and no note says why.
func issueEvidence(r *diagnosis.Result, a *summary.Answer) (quotes []summary.Quote) {
	terminal := newTextReport(r, TextOptions{})
	terminal.writeDefaultOutput(a)
	lines := a.DecidingFirst(terminal.quoted)
	if len(lines) > 0 && len(lines) <= maxUnsortedQuotes && lines[0].Note == "" {
		lines = terminal.quoted
	}
	for _, l := range lines {
		quotes = append(quotes, terminal.cite.Quote(l))
	}
	return quotes
}

// OpeningQuotes returns the evidence that every ticket on r quotes.
func OpeningQuotes(r *diagnosis.Result) []summary.Quote {
	return issueEvidence(r, summary.ForResult(r))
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

// ownText matches a report or an issue from the line that names its build to its end.
var ownText = textutil.LazyRegexp(`\n(?:Logs: .* · )?zlog \S+ · redaction: \w+\n\n` +
	`(?:\*\*Attached:\*\* .*(?:\n- Not included: .*)*|(?s:<details>.*)(?:</details>|reports are complete\.))\n$`)

// IsOwnText reports whether zlog wrote a Markdown report or the text of an issue, and nothing was added at its end.
func IsOwnText(text []byte) bool { return ownText().Match(text) }
