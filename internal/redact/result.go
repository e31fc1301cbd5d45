package redact

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// ending is what logs' names end in: ctrl1.log, ctrl1.log.2.gz, ctrl1.json-20261122.zst. All else may be a host's.
var ending = later(`(?s)^(.*?)((?:\.(?:log|json|jsonl|ndjson|txt|out|err|gz|zst|zip|tar|tgz)(?:[.-]\d[\dT:_-]{0,24})?)*)$`)

// Name redacts the name of a source or a file. A name without dots, but for its ending, stays unless it is known.
func (r *Redactor) Name(name string) string {
	if r.mode < Standard || name == "" {
		return name
	}
	dir, base := path.Split(name)
	parts := ending.get().FindStringSubmatch(base)
	stem, ext := parts[1], parts[2]
	out := r.Text(stem)
	if r.mode >= Strict {
		dir = ""
		if out == stem && shortName(stem) && stem != "-" {
			out = r.put(Node, stem)
		}
	}
	return r.Text(dir) + out + ext
}

// Stem gives what of a source's name may be a node's short name: "ctrl1" of "logs/ctrl1.log.2.gz".
func Stem(name string) string {
	base := path.Base(name)
	stem, _, _ := strings.Cut(base, ".")
	return stem
}

// Result redacts all that a result says. Titles, ids and what rules wrote by themselves are touched only where they
// repeat a value of the logs.
func (r *Redactor) Result(res *diagnosis.Result) {
	if r.mode == Off {
		return
	}
	r.settle()
	name := r.nodeName
	for _, n := range res.Nodes { // before the texts in which they stand
		name(n.Name)
	}
	names := func(list []string) {
		for i := range list {
			list[i] = name(list[i])
		}
	}
	for i := range res.Zlog.Rules.Files {
		res.Zlog.Rules.Files[i] = r.Text(res.Zlog.Rules.Files[i])
	}
	for i := range res.Hidden.Files {
		res.Hidden.Files[i] = r.Text(res.Hidden.Files[i])
	}
	for i := range res.Hidden.Findings {
		f := &res.Hidden.Findings[i]
		f.Title, f.File = r.Known(f.Title), r.Text(f.File)
		names(f.Nodes)
	}
	res.Asked.Node = name(res.Asked.Node)
	for _, list := range [][]string{res.Asked.Only, res.Asked.Skip} {
		for i := range list {
			list[i] = r.Text(list[i])
		}
	}
	for i := range res.Story {
		m := &res.Story[i]
		m.Node, m.What, m.Source = name(m.Node), r.Text(m.What), r.Name(m.Source)
	}
	for i := range res.Sources {
		s := &res.Sources[i]
		s.Error = r.Text(strings.ReplaceAll(s.Error, s.Name, r.Name(s.Name)))
		s.Name, s.Node = r.Name(s.Name), name(s.Node)
		if s.Repeats != "" {
			s.Repeats = r.Name(s.Repeats)
		}
		for j := range s.Gaps {
			s.Gaps[j].Reason = r.Text(s.Gaps[j].Reason)
		}
	}
	for i := range res.Nodes {
		n := &res.Nodes[i]
		n.Name, n.ID, n.Address, n.Clock = name(n.Name), name(n.ID), r.Text(n.Address), r.Text(n.Clock)
		n.Cluster = name(n.Cluster)
		n.ClusterID, n.Version = r.drawnID(n.ClusterID), r.figures(n.Version)
		for j := range n.Sources {
			n.Sources[j] = r.Name(n.Sources[j])
		}
	}
	for i := range res.Clusters { // called by folders, which may be customers' names
		c := &res.Clusters[i]
		c.Name = name(c.Name)
		names(c.Nodes)
		c.ClusterID = r.drawnID(c.ClusterID)
	}
	for i := range res.Diagnoses {
		r.diagnosis(&res.Diagnoses[i])
	}
	for i := range res.Signatures {
		names(res.Signatures[i].Nodes)
		res.Signatures[i].Title = r.Known(res.Signatures[i].Title)
		res.Signatures[i].Normal = r.Known(res.Signatures[i].Normal)
	}
	for i := range res.NotAssessable {
		res.NotAssessable[i].Reason = r.Text(res.NotAssessable[i].Reason)
		res.NotAssessable[i].Need = r.Text(res.NotAssessable[i].Need)
	}
	for i := range res.Unrecognised {
		u := &res.Unrecognised[i]
		u.Template, u.Text, u.Source = r.seam(u.Template), r.seam(u.Text), r.Name(u.Source)
		if r.mode >= Standard { // of Petra's laptop a template may have the end alone
			u.Template = r.words(u.Template, true)
		}
		names(u.Nodes)
		u.Because = r.Known(u.Because)
	}
	for i := range res.Timeline.Lanes {
		l := &res.Timeline.Lanes[i]
		l.Node = name(l.Node)
		for j := range l.Links {
			l.Links[j].Peer = name(l.Links[j].Peer)
		}
		for j := range l.Spans {
			l.Spans[j].Term = r.figures(l.Spans[j].Term)
		}
	}
	for i := range res.Wanted {
		w := &res.Wanted[i]
		w.What, w.Why, w.Node = r.Text(w.What), r.Known(w.Why), name(w.Node)
	}
}

// drawnID redacts an id that a program draws; if it was not drawn, it may be somebody's.
func (r *Redactor) drawnID(id string) string {
	if r.mode < Standard {
		return id
	}
	return string(r.private(nil, ID, id, 0))
}

// figures redacts what should be a number or a version.
func (r *Redactor) figures(s string) string {
	if r.mode < Standard || s == "" {
		return s
	}
	return string(r.harmless(nil, s))
}

// nodeName redacts a node's name: it stays, unless it is a host's or the mode is strict.
func (r *Redactor) nodeName(n string) string {
	if n == "" || n == diagnosis.ThisNode {
		return n
	}
	if r.mode >= Strict {
		return r.put(Node, n)
	}
	return r.Text(n)
}

func (r *Redactor) diagnosis(d *diagnosis.Diagnosis) {
	for i := range d.Occurrences {
		for j := range d.Occurrences[i].Nodes {
			d.Occurrences[i].Nodes[j] = r.nodeName(d.Occurrences[i].Nodes[j])
		}
	}
	d.Cluster = r.nodeName(d.Cluster)
	for i := range d.Nodes {
		d.Nodes[i] = r.nodeName(d.Nodes[i])
	}
	d.Title, d.Summary, d.Cause, d.Prevention = r.Known(d.Title), r.Text(d.Summary), r.Known(d.Cause), r.Known(d.Prevention)
	d.Headline = r.Text(d.Headline)
	for i := range d.Remediation {
		s := &d.Remediation[i]
		s.Member = r.nodeName(s.Member)
		s.Do, s.Command, s.Machine, s.Danger = r.Known(s.Do), r.command(s.Command), r.Known(s.Machine), r.Known(s.Danger)
		s.Do = r.beside(s.Do, s.Command)
	}
	for i := range d.Confirm {
		d.Confirm[i].Command, d.Confirm[i].Expect = r.command(d.Confirm[i].Command), r.Known(d.Confirm[i].Expect)
		d.Confirm[i].Expect = r.beside(d.Confirm[i].Expect, d.Confirm[i].Command)
	}
	for i := range d.Rivals {
		d.Rivals[i].Cause, d.Rivals[i].Tell = r.Known(d.Rivals[i].Cause), r.Known(d.Rivals[i].Tell)
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		e.Source, e.Node, e.Says, e.Text = r.Name(e.Source), r.nodeName(e.Node), r.Text(e.Says), r.seam(e.Text)
	}
}

// command is Known for a command of a shell, in which a name with an apostrophe is written 'Petra'\”s laptop'.
func (r *Redactor) command(s string) string {
	const apostrophe = `'\''`
	if strings.Contains(s, apostrophe) {
		s = inQuotes.get().ReplaceAllStringFunc(s, func(word string) string {
			plain := strings.ReplaceAll(word[1:len(word)-1], apostrophe, "'")
			return "'" + strings.ReplaceAll(r.Known(plain), "'", apostrophe) + "'"
		})
	}
	return r.Known(s)
}

var inQuotes = later(`'(?:[^']|'\\'')*'`)

// beside adds to the text beside a command which of its words are stand-ins: as it is, it would fail, or do something to another.
func (r *Redactor) beside(text, command string) string {
	var tokens []string
	for word := range strings.FieldsFuncSeq(command, func(c rune) bool { return !(c < 0x80 && (wordByte(byte(c)) || c == '-' || c == '.')) }) {
		if word = strings.Trim(word, ".-"); r.isToken(word) && !slices.Contains(tokens, word) {
			tokens = append(tokens, word)
		}
	}
	switch {
	case tokens == nil:
		return text
	case strings.TrimRight(text, ".!?") == text && text != "":
		text += "."
	}
	switch {
	case len(tokens) == 1:
		text += " Redacted: put in the real value for "
	default:
		text += " Redacted: put in the real values for "
	}
	return strings.TrimSpace(text + strings.Join(tokens, ", ") + ".")
}
