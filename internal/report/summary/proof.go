package summary

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
)

// Line is one row of proof: a line of a log, or all that say the same of one node. Source is "" for what the logs show
// without a line of its own, such as that one ends without a word.
type Line struct {
	diagnosis.Evidence
	Says  string // what it shows; "" if only the line itself can say it
	Names bool   // Says begins with the node
	Tells int    // how much, against the others: where there is less room, the least goes first
}

// mostProof is how many rows of proof the first page has room for.
const mostProof = 5

// proof gives the most telling lines of a diagnosis, in order of time.
func proof(r *diagnosis.Result, d *diagnosis.Diagnosis) []Line {
	rows := fold(r, d)
	if telling := slices.DeleteFunc(slices.Clone(rows), func(l Line) bool { return l.Tells < 2 }); len(telling) > 1 {
		rows = telling
	}
	for i := range rows[:min(len(rows), 2)] { // how it began
		rows[i].Tells++
	}
	slices.SortStableFunc(rows, func(a, b Line) int { return cmp.Compare(b.Tells, a.Tells) })
	rows = rows[:min(len(rows), mostProof)]
	slices.SortStableFunc(rows, func(a, b Line) int { return a.Time.Compare(b.Time.Time) })
	return rows
}

// fold puts lines that say the same of one node into one row.
func fold(r *diagnosis.Result, d *diagnosis.Diagnosis) []Line {
	t := tellerOf(r, d)
	type key struct{ signature, node string }
	by := map[key]int{}
	out := t.silences()
	for i := range d.Evidence {
		e := &d.Evidence[i]
		if !t.during(e.Time) {
			continue
		}
		k := key{e.Signature, e.Node}
		if k.node == "" {
			k.node = "\x00" + e.Source
		}
		n, ok := by[k]
		if !ok {
			n = len(out)
			by[k] = n
			out = append(out, t.line(e))
		} else {
			out[n].Count += max(e.Count, 1)
		}
		for _, at := range []diagnosis.Time{e.Time, e.Last} {
			if at.After(out[n].Last.Time) {
				out[n].Last = at
			}
		}
	}
	return out
}

// teller finds words for lines. The story has the better ones where it tells of a line: they name who did what to whom.
type teller struct {
	r     *diagnosis.Result
	d     *diagnosis.Diagnosis
	at    map[place]*diagnosis.Moment
	alike map[string]*diagnosis.Moment // by signature: one moment tells of several nodes
	rank  map[string]int               // severities of signatures
}

type place struct {
	source string
	line   int
}

func tellerOf(r *diagnosis.Result, d *diagnosis.Diagnosis) *teller {
	t := &teller{r, d, map[place]*diagnosis.Moment{}, map[string]*diagnosis.Moment{}, map[string]int{}}
	for i := range r.Story {
		t.at[place{r.Story[i].Source, r.Story[i].Line}] = &r.Story[i]
	}
	for i := range d.Evidence {
		if m := t.at[place{d.Evidence[i].Source, d.Evidence[i].Line}]; m != nil {
			t.alike[d.Evidence[i].Signature] = m
		}
	}
	for i := range r.Signatures {
		t.rank[r.Signatures[i].ID] = r.Signatures[i].Severity.Rank()
	}
	return t
}

func (t *teller) line(e *diagnosis.Evidence) Line {
	l := Line{Evidence: *e, Tells: t.rank[e.Signature]}
	l.Count = max(e.Count, 1)
	if slices.Contains(t.d.Nodes, e.Node) {
		l.Tells++
	}
	m := t.at[place{e.Source, e.Line}]
	if other := t.alike[e.Signature]; m == nil && other != nil && e.Node != "" && slices.Contains(strings.Split(other.Node, ", "), e.Node) {
		m = other
	}
	switch {
	case m != nil:
		who := e.Node
		if !slices.Contains(strings.Split(m.Node, ", "), who) { // a line of one node may show what became of another
			who = m.Node
		}
		l.Says, l.Names = join(" ", who, m.What), true
		l.Tells++
		for i := range t.r.Nodes { // what one node does to another tells most
			if n := t.r.Nodes[i].Name; n != e.Node && strings.Contains(m.What, n) {
				l.Tells++
				break
			}
		}
	case e.Signature != t.d.ID && e.Says != "":
		l.Says = e.Says
	}
	return l
}

// around is how long before and after the trouble a line may still be of it.
const around = 10 * time.Minute

// during says whether a time is of the trouble that the diagnosis is about just now: it may have come several times.
func (t *teller) during(at diagnosis.Time) bool {
	end := t.d.Last
	for _, o := range t.d.Occurrences {
		if o.From.Equal(t.d.From.Time) {
			end = o.Last
		}
	}
	if t.d.Until.After(end.Time) {
		end = t.d.Until
	}
	return at.IsZero() || end.IsZero() || !at.Before(begin(t.d).Add(-around)) && !at.After(end.Add(around))
}

// silences gives what no line shows: that a node ended without a word. Where a log begins and ends proves nothing.
func (t *teller) silences() []Line {
	var out []Line
	for i := range t.r.Story {
		m := &t.r.Story[i]
		if m.Source != "" || strings.HasPrefix(m.What, "its ") || m.Time.Before(t.d.First.Add(-time.Minute)) || m.Time.After(t.d.Last.Time) {
			continue
		}
		out = append(out, Line{Evidence: diagnosis.Evidence{Time: m.Time, Node: m.Node, Count: 1}, Says: join(" ", m.Node, m.What), Names: true, Tells: 3})
	}
	return out
}
