package diagnosis

import (
	"bufio"
	"fmt"
	"path"
	"regexp"
	"slices"
	"sort"
	"strings"
)

// Hidden counts what a report leaves out because a file says so, and names the files: .zlogignore, a baseline, or the rule
// file of the folder.
type Hidden struct {
	Diagnoses    int             `json:"diagnoses"`
	Signatures   int             `json:"signatures"`
	Unrecognised int             `json:"unrecognised"`       // groups
	Files        []string        `json:"files"`              // that hid something
	Findings     []HiddenFinding `json:"findings,omitempty"` // the diagnoses by name, the worst first
}

// HiddenFinding is a diagnosis that a file keeps out of the report, or makes less of. A file can come with the logs, so that a
// report names these right below its headline.
type HiddenFinding struct {
	ID       string   `json:"id"`
	Title    string   `json:"title"`
	Severity Severity `json:"severity"`           // without that file
	ShownAs  Severity `json:"shown_as,omitempty"` // the lower one that the report has; "" if it leaves the diagnosis out
	Nodes    []string `json:"nodes"`
	File     string   `json:"file"`
}

// hide adds a diagnosis that a file leaves out.
func (h *Hidden) hide(d *Diagnosis, file string) {
	h.Diagnoses++
	h.name(d, "", file)
}

func (h *Hidden) name(d *Diagnosis, shown Severity, file string) {
	h.Findings = append(h.Findings, HiddenFinding{d.ID, d.Title, d.Severity, shown, append([]string{}, d.Nodes...), file})
	sort.SliceStable(h.Findings, func(i, j int) bool { return h.Findings[i].Severity.Rank() > h.Findings[j].Severity.Rank() })
	h.by(file)
}

// by notes a file that hid something.
func (h *Hidden) by(file string) {
	if !slices.Contains(h.Files, file) {
		h.Files = append(h.Files, file)
		sort.Strings(h.Files)
	}
}

// Accepted is what an operator knows and accepts: patterns of a .zlogignore file, or an earlier report.
type Accepted struct {
	Was   func(id string) []string // gives an id and those that its rule had in earlier releases; nil if there are none
	lists []acceptedList
}

// acceptedList is what one file accepts.
type acceptedList struct {
	file      string
	ids       []string         // patterns of ids of diagnoses and signatures
	templates []*regexp.Regexp // of unrecognised lines
	diagnoses map[string]map[string]bool
	groups    map[string]bool // level and template
}

// templatePrefix begins a pattern for unrecognised lines in a .zlogignore file.
const templatePrefix = "unrecognised:"

// Ignore takes the text of a .zlogignore file: a pattern a line, the id of a diagnosis or of a signature, or
// "unrecognised:" and a template. * stands for any text. What follows a # at the start of a line, or a # after a blank,
// is a comment. The error names every line that is wrong.
//
//	# our load balancer probes the port
//	tls-not-tls
//	unrecognised:probe from <addr> refused*
func (a *Accepted) Ignore(file, text string) error {
	l := acceptedList{file: file}
	var wrong []string
	lines := bufio.NewScanner(strings.NewReader(text))
	lines.Buffer(nil, 1<<20)
	for n := 1; lines.Scan(); n++ {
		p := strings.TrimSpace(lines.Text())
		template, unrecognised := strings.CutPrefix(p, templatePrefix)
		switch {
		case p == "" || strings.HasPrefix(p, "#"):
			continue
		case unrecognised:
			re, err := regexp.Compile("(?s)^" + strings.ReplaceAll(regexp.QuoteMeta(strings.TrimSpace(template)), `\*`, `.*`) + "$")
			if err != nil { // it is no text
				wrong = append(wrong, fmt.Sprintf("%s:%d: %v", file, n, err))
				continue
			}
			l.templates = append(l.templates, re)
			continue
		}
		p, _, _ = strings.Cut(p, " #")
		p = strings.TrimSpace(p)
		if strings.ContainsAny(p, " \t:/") {
			wrong = append(wrong, fmt.Sprintf("%s:%d: %q is no id of a diagnosis or signature; for lines that no rule knows write %s and their template", file, n, p, templatePrefix))
			continue
		}
		if _, err := path.Match(p, ""); err != nil {
			wrong = append(wrong, fmt.Sprintf("%s:%d: %q is not a pattern", file, n, p))
			continue
		}
		l.ids = append(l.ids, p)
	}
	if err := lines.Err(); err != nil {
		wrong = append(wrong, fmt.Sprintf("%s: %v", file, err))
	}
	if len(wrong) > 0 {
		return fmt.Errorf("%s", strings.Join(wrong, "\n"))
	}
	a.lists = append(a.lists, l)
	return nil
}

// Baseline takes an earlier report. Its diagnoses are accepted on the nodes that it gives, and its groups of
// unrecognised lines; a diagnosis on another node is new.
func (a *Accepted) Baseline(file string, r *Result) {
	l := acceptedList{file: file, diagnoses: map[string]map[string]bool{}, groups: map[string]bool{}}
	for _, d := range r.Diagnoses {
		if l.diagnoses[d.ID] == nil {
			l.diagnoses[d.ID] = map[string]bool{}
		}
		for _, n := range d.Nodes {
			l.diagnoses[d.ID][n] = true
		}
	}
	for _, u := range r.Unrecognised {
		l.groups[u.Level+"\x00"+u.Template] = true
	}
	a.lists = append(a.lists, l)
}

// Hide takes what is accepted out of a result, and counts it; copies of the result stay as they are. A consequence whose cause is taken out stands for itself.
func (a *Accepted) Hide(r *Result) {
	h := Hidden{Files: []string{}}
	gone := map[string]bool{}
	r.Diagnoses = slices.DeleteFunc(slices.Clone(r.Diagnoses), func(d Diagnosis) bool {
		file := a.by(func(l *acceptedList) bool { return a.names(l.id, d.ID) || a.names(l.known(d.Nodes), d.ID) })
		if file != "" {
			gone[d.ID] = true
			h.hide(&d, file)
		}
		return file != ""
	})
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if gone[d.ExplainedBy] {
			d.ExplainedBy = ""
			if d.Role == Consequence {
				d.Role = RootCause
			}
		}
		d.Explains = slices.DeleteFunc(slices.Clone(d.Explains), func(id string) bool { return gone[id] })
	}
	if len(gone) > 0 {
		Rank(r.Diagnoses)
	}
	count := func(n *int, file string) bool {
		if file != "" {
			h.by(file)
			*n++
		}
		return file != ""
	}
	r.Signatures = slices.DeleteFunc(slices.Clone(r.Signatures), func(s Signature) bool {
		return count(&h.Signatures, a.by(func(l *acceptedList) bool { return a.names(l.id, s.ID) }))
	})
	r.Unrecognised = slices.DeleteFunc(slices.Clone(r.Unrecognised), func(u Unknown) bool {
		return count(&h.Unrecognised, a.by(func(l *acceptedList) bool { return l.template(u) }))
	})
	r.Hidden = h
}

// by gives the file of the first list that accepts something, "" for none.
func (a *Accepted) by(accepts func(*acceptedList) bool) string {
	for i := range a.lists {
		if accepts(&a.lists[i]) {
			return a.lists[i].file
		}
	}
	return ""
}

// names says whether a list has a rule under one of its ids.
func (a *Accepted) names(has func(id string) bool, id string) bool {
	if a.Was == nil {
		return has(id)
	}
	return slices.ContainsFunc(a.Was(id), has)
}

func (l *acceptedList) id(id string) bool {
	return slices.ContainsFunc(l.ids, func(p string) bool {
		ok, _ := path.Match(p, id)
		return ok
	})
}

// known says of a diagnosis whether the report that the list was made of has it on all of some nodes.
func (l *acceptedList) known(nodes []string) func(id string) bool {
	return func(id string) bool {
		on := l.diagnoses[id]
		return on != nil && !slices.ContainsFunc(nodes, func(n string) bool { return !on[n] })
	}
}

func (l *acceptedList) template(u Unknown) bool {
	return l.groups[u.Level+"\x00"+u.Template] || slices.ContainsFunc(l.templates, func(p *regexp.Regexp) bool { return p.MatchString(u.Template) })
}
