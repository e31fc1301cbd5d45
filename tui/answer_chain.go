package tui

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// chainSize says how much of an incident is shown before anything is unfolded.
type chainSize struct{ quotes, effects int }

// chainSizes is ordered from the most to the least detail. A quote is never shortened: if even the last size is too
// tall, the page scrolls.
var chainSizes = []chainSize{
	{math.MaxInt, 12}, {4, 12}, {3, 12}, {3, 4}, {2, 12}, {2, 6}, {2, 3}, {2, 1}, {1, 3}, {1, 1}, {1, 0},
}

// chainBuilder lays out an incident as a tree: the evidence of its cause, and below it each effect, which unfolds
// into its own evidence. An incident without effects is only its evidence.
type chainBuilder struct {
	*answerBuilder
	root    *chainLink
	size    chainSize
	cut     int                 // how many parts of a long proof give way to the first step
	shown   map[*chainLink]bool // the effects that have a row
	clock   summary.Clock
	answers map[*chainLink]*summary.Answer // cache for answerOf
}

// addChain adds the evidence and effects of root, in the largest size that fits in height lines while it is folded.
// Unfolding therefore never removes a row.
func (b *answerBuilder) addChain(root *chainLink, height int) {
	c := &chainBuilder{root: root, answers: map[*chainLink]*summary.Answer{}}
	fits := func() bool {
		c.answerBuilder = &answerBuilder{page: &answerPage{chosen: b.page.chosen}, m: b.m, w: b.w}
		c.build()
		return c.lineCount() <= height
	}
	for _, c.size = range chainSizes {
		if fits() {
			break
		}
	}
	for b.page.strip == noStrip && !fits() && c.cut < len(c.answerOf(root).Evidence) {
		c.cut++
	}

	folded := b.lineCount() + c.lineCount()
	c.answerBuilder = b
	c.build()
	b.unfoldedLines += b.lineCount() - folded
}

func (c *chainBuilder) build() {
	effects := c.root.descendants()
	c.chooseEffects(effects)
	day := c.chooseClock(effects)

	title := "Evidence"
	total := len(c.evidenceOf(c.root))
	for _, e := range effects {
		title = "Evidence and effects"
		total += len(c.evidenceOf(e))
	}

	hint := ""
	quotes := c.quotesOf(c.root)
	switch {
	case c.page.showAllEvidence:
		hint = plural(total, "quote") + ", Space: fewer"
	case total > len(quotes):
		hint = "Space: all " + plural(total, "quote")
	}

	if len(quotes)+len(effects) > 0 {
		c.addHeading(title, strings.Trim(day+" · "+hint, " ·"))
	}
	c.addQuotes(c.root, "", "")
	c.addEffects(c.root, "", len(effects)-len(c.shown))
	c.addOccurrences(c.root.incident, len(effects))
}

// chooseEffects decides which effects get a row. It prefers those that are ongoing, severe and widespread.
func (c *chainBuilder) chooseEffects(effects []*chainLink) {
	room := c.size.effects
	if c.unfolded(foldEffects) || c.page.showAllEvidence || len(effects) == room+1 {
		room = len(effects)
	}
	ongoing := func(l *chainLink) int {
		if l.finding.Status == diagnosis.Ongoing {
			return 1
		}
		return 0
	}

	c.shown = map[*chainLink]bool{}
	for candidates := slices.Clone(c.root.effects); len(candidates) > 0 && len(c.shown) < room; {
		next := slices.MaxFunc(candidates, func(a, b *chainLink) int {
			x, y := a.finding, b.finding
			return cmp.Or(ongoing(a)-ongoing(b), x.Severity.Rank()-y.Severity.Rank(), len(x.Nodes)-len(y.Nodes))
		})
		c.shown[next] = true
		candidates = slices.DeleteFunc(append(candidates, next.effects...),
			func(l *chainLink) bool { return l == next })
	}
}

// chooseClock leaves the day out of the times if they all share it, and returns that day.
func (c *chainBuilder) chooseClock(effects []*chainLink) string {
	c.clock = c.m.overallSummary().Clock
	days := map[string]bool{}
	for _, l := range append(effects, c.root) {
		if len(effects) > 0 {
			days[c.clock.Date(incidentStart(l.finding))] = true
		}
		if l == c.root || c.unfolded(linkKey(l.incident)) || c.page.showAllEvidence {
			for _, q := range c.quotesOf(l) {
				days[c.clock.Date(q.Time)] = true
			}
		}
	}

	for day := range days {
		if c.clock.Days && len(days) == 1 {
			c.clock.Days = false
			return day
		}
	}
	return ""
}

// linkKey returns the item key of the row of in.
func linkKey(in *incident) string { return "link " + in.id }

// addLink adds the row of the effect l after branch, and its contents after indent.
func (c *chainBuilder) addLink(l *chainLink, branch, indent string) {
	key := linkKey(l.incident)
	open, toggled := c.page.unfolded[key]
	if !toggled {
		open = c.page.showAllEvidence
	}
	u := answerItem{key: key, folds: true, open: open, time: incidentStart(l.finding), ignorePattern: l.finding.ID}
	if l.incident.cause != c.root.incident {
		u.parent = linkKey(l.incident.cause)
	}

	inner := indent + "  "
	if len(c.shownEffects(l)) > 0 {
		inner = indent + c.m.symbols.verticalBar + " "
	}
	u.lines = c.formatLink(l, c.m.styles.dim.Render(branch)+c.foldSymbol(open)+" ", inner, open)
	c.add(u)

	if open {
		c.addContents(l, inner)
	}
	c.addEffects(l, indent, 0)
}

func (c *chainBuilder) shownEffects(l *chainLink) []*chainLink {
	return slices.DeleteFunc(slices.Clone(l.effects), func(e *chainLink) bool { return !c.shown[e] })
}

// addEffects adds the effects of l after indent. hidden is the number of effects to mention in a last row.
func (c *chainBuilder) addEffects(l *chainLink, indent string, hidden int) {
	effects, sym := c.shownEffects(l), c.m.symbols
	for i, e := range effects {
		if i < len(effects)-1 || hidden > 0 {
			c.addLink(e, indent+sym.branch, indent+sym.verticalBar+" ")
		} else {
			c.addLink(e, indent+sym.lastBranch, indent+"  ")
		}
	}
	if hidden > 0 {
		label := plural(hidden, "more effect")
		if len(effects) == 0 {
			label = plural(hidden, "effect")
		}
		c.addFold(foldEffects, sym.lastBranch, label)
	}
}

// formatLink returns the row of l: its start, title and nodes. If whole is set, the title is wrapped, with indent
// before the further lines, rather than truncated.
func (c *chainBuilder) formatLink(l *chainLink, lead, indent string, whole bool) []string {
	d := l.finding
	title := cmp.Or(d.Headline, d.Title)
	if at := c.clock.At(incidentStart(d)); at != "" {
		lead += c.m.styles.dim.Render(at) + "  "
	}

	var facts []string
	nodes := summary.NodesWithLines(d)
	if len(c.m.result.Nodes) > 1 &&
		slices.ContainsFunc(nodes, func(n string) bool { return !strings.Contains(title, n) }) {
		where := nodeList(nodes)
		if len(nodes) > max(2, len(d.Nodes)) {
			where = "lines from " + where
		}
		facts = append(facts, sanitize(where))
	}
	rootOngoing := c.root.finding.Status == diagnosis.Ongoing
	if d.Status == diagnosis.Ongoing && !rootOngoing {
		facts = append(facts, "ongoing")
	} else if d.Status == diagnosis.Resolved && rootOngoing {
		facts = append(facts, "resolved")
	}

	room := min(c.w, 120) - 1 - width(lead)
	right := ""
	if text := strings.Join(facts, " · "); text != "" && width(text) < room/2 {
		right = "  " + text
	}
	room -= width(right)

	rows := []string{sanitize(title)}
	if whole && title != "" {
		rows = textutil.WrapVerbatim(sanitize(title), room)
	}
	out := []string{lead + fitWidth(rows[0], room) + c.m.styles.dim.Render(right)}
	for _, row := range rows[1:] {
		out = append(out, c.m.styles.dim.Render(fitWidth(indent, width(lead)))+row)
	}
	return out
}

// addContents adds what an unfolded row contains. An effect ends with a row that opens it as a finding.
func (c *chainBuilder) addContents(l *chainLink, indent string) {
	if l.finding.Dial != nil {
		c.addDialPath(report.PathToFault(c.m.result, c.root.finding, l.finding.Dial.Path), indent)
	}
	c.addQuotes(l, indent, linkKey(l.incident))
	u := c.incidentItem("effect ", l.finding, l.incident.key())
	u.parent = linkKey(l.incident)
	u.lines = []string{c.m.styles.dim.Render(indent + "→ Explanation and steps")}
	c.add(u)
}
