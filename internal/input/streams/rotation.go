package streams

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/data/diagnosis"
)

// rotationSuffix matches what log rotation appends to a name: ctrl.log.1, ctrl.log.2.gz, ctrl.log.old,
// ctrl.log-20261122.zst, ctrl-2026-11-22.log.
var rotationSuffix = regexp.MustCompile(`(?:\.(?:gz|zst|bz2|xz|old|bak)|\.\d{1,4}|` +
	`[-._]\d{4}-?\d{2}-?\d{2}(?:[-_T]?\d{2}[\d.:-]*)?)$`)

// dateOnlyName matches the name of a daily log in a per-node directory, as in ctrl/2026-11-22.log.
var dateOnlyName = regexp.MustCompile(`^\d{4}-?\d{2}-?\d{2}$`)

// RotationStem returns a source name without its rotation suffixes.
// The log of a container's previous run counts as rotated.
func RotationStem(source string) string {
	stem := trimRotation(source)
	if !strings.Contains(stem, "previous") { // fast path
		return stem
	}
	return previousRun.ReplaceAllString(stem, "$1$2")
}

// previousRun matches the usual names for the output of "kubectl logs --previous": POD.previous.log, POD-previous.log.
var previousRun = regexp.MustCompile(`([^/\\])[-._]previous(\.[a-z]+)?$`)

// PreviousRunFile returns the name of p's file without rotation suffixes, if it is named as the previous run of a
// container. Otherwise it returns "".
func (p *Piece) PreviousRunFile() string {
	if file := trimRotation(p.Source); file != RotationStem(p.Source) {
		return file
	}
	return ""
}

// trimRotation removes from a source name what log rotation has appended.
func trimRotation(source string) string {
	at := strings.LastIndexAny(source, `/\`) + 1
	dir, file := source[:at], source[at:]
	// named after its directory
	if ext := path.Ext(file); len(dir) > 1 && dateOnlyName.MatchString(strings.TrimSuffix(file, ext)) {
		return dir[:len(dir)-1] + ext
	}
	// split(1) writes ctrl.log.aa, ctrl.log.ab, …
	if whole, part, ok := strings.Cut(file, ".log."); ok && len(part) == 2 {
		file = whole + ".log"
	}
	for {
		if !strings.ContainsAny(file, "0123456789") &&
			!slices.Contains([]string{".gz", ".zst", ".xz", ".bz2", ".old", ".bak"}, path.Ext(file)) {
			return dir + file // fast path
		}
		cut := rotationSuffix.ReplaceAllString(file, "")
		ext := path.Ext(cut)
		if s := rotationSuffix.ReplaceAllString(strings.TrimSuffix(cut, ext), ""); ext == ".log" && s != "" {
			cut = strings.TrimSuffix(s, ext) + ext
		}
		if cut == file || cut == "" {
			return dir + file
		}
		file = cut
	}
}

// generation matches the number that logrotate and Docker append, which grows with age.
var generation = regexp.MustCompile(`\.(\d{1,4})(?:\.[a-z][a-z0-9]+)?$`)

// WithoutGeneration returns a file name without the number that logrotate has appended, if there is one.
func WithoutGeneration(name string) string { return generation.ReplaceAllString(name, "") }

// IsInOlderFile reports whether p and o are pieces of one log, and the name of p's file makes it the older one.
func (p *Piece) IsInOlderFile(o *Piece) bool { return p.Log == o.Log && byRotation(p, o) < 0 }

// byRotation orders the pieces of one log by the age of their files, oldest first.
func byRotation(a, b *Piece) int {
	return cmp.Or(b.age-a.age, strings.Compare(cmp.Or(a.File, a.Source), cmp.Or(b.File, b.Source)))
}

// ageOf returns the number that logrotate has given a file. Without one, it is 0 for a file with another rotation
// suffix, such as a date, and -1 for the current file.
func ageOf(name string) int {
	if m := generation.FindStringSubmatch(name); m != nil {
		n, _ := strconv.Atoi(m[1])
		return n
	}
	if name == RotationStem(name) {
		return -1
	}
	return 0
}

// OldestFirst returns the pieces in the order in which the files of each log were written.
func (plan *Plan) OldestFirst() []*Piece {
	return slices.SortedStableFunc(slices.Values(plan.Pieces), byRotation)
}

// IsContinued reports whether a newer file has more lines of a log in the source.
func (plan *Plan) IsContinued(source string) bool {
	return slices.ContainsFunc(plan.Pieces, func(newer *Piece) bool {
		isOlder := func(p *Piece) bool { return p.IsInOlderFile(newer) }
		return newer.SourceLines > 0 && slices.ContainsFunc(plan.bySource[source], isOlder)
	})
}

// CountByLog returns one source for the rotated files of each log, with the sums of their line counts. It has the name
// of the first of them.
func CountByLog(sources []diagnosis.Source) []diagnosis.Source {
	var logs []diagnosis.Source
	index := map[string]int{}
	for i := range sources {
		s, stem := &sources[i], RotationStem(sources[i].Name)
		if _, ok := index[stem]; !ok {
			index[stem] = len(logs)
			logs = append(logs, diagnosis.Source{Name: s.Name})
		}
		sum := &logs[index[stem]]
		sum.Lines += s.OwnLines()
		sum.Events += s.Events
		sum.Continuation += s.Continuation
		sum.Unparsed += s.Unparsed
	}
	return logs
}
