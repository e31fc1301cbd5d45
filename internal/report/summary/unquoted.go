package summary

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// maxPastedLines is the length up to which an input is taken for a paste.
const maxPastedLines = 60

// UnquotedErrorsNote names the known errors of a short input that are neither findings nor among the quoted lines.
// Whoever pastes a few lines is asking about each of them.
func (a *Answer) UnquotedErrorsNote(r *diagnosis.Result, quoted []EvidenceLine) []string {
	if !isPaste(r) || a.Finding == nil || len(a.Suppressed) > 0 {
		return nil
	}

	mentioned := map[string]bool{a.Finding.ID: true}
	for _, row := range a.Rows {
		mentioned[row.Finding.ID] = true
	}
	isCited := map[string]bool{}
	for _, d := range slices.Concat(r.Diagnoses, r.Inconclusive) {
		for _, e := range d.Evidence {
			isCited[e.Signature] = true
			isSameLine := func(l EvidenceLine) bool { return l.Source == e.Source && l.Line == e.Line }
			if slices.ContainsFunc(quoted, isSameLine) {
				mentioned[e.Signature] = true
			}
		}
	}

	var titles, bugs []string
	for _, s := range r.Signatures {
		isError := s.AliasOf == "" && s.Severity.Rank() >= diagnosis.Warning.Rank()
		hasOwnLine := isCited[s.ID] || !s.Covered && !isOnLineOfDoubt(r, &s)
		switch {
		case !isError || !hasOwnLine || mentioned[s.ID]:
		case s.UnprovenBug != "":
			textutil.AppendUnique(&bugs, `"`+s.UnprovenBug+`"`)
		default:
			textutil.AppendUnique(&titles, s.Title)
		}
	}
	if len(bugs) > 0 {
		titles = append(titles, textutil.Plural(len(bugs),
			"a message that resembles the known bug ", "messages that resemble the known bugs ")+textutil.And(bugs))
	}

	if len(titles) == 0 {
		return nil
	}
	return []string{"Also logged: " + EnsurePeriod(strings.Join(titles, "; "))}
}

// isOnLineOfDoubt reports whether s seems to be a second match of the line that an inconclusive answer is about.
// Covered says that only of findings.
func isOnLineOfDoubt(r *diagnosis.Result, s *diagnosis.Signature) bool {
	return len(r.Inconclusive) > 0 && r.Inconclusive[0].First.Equal(s.First.Time)
}

// OtherErrorsNote counts the errors that the findings do not account for, and that are not known to be harmless.
func (a *Answer) OtherErrorsNote(r *diagnosis.Result, quoted []EvidenceLine) []string {
	if a.Finding == nil || len(a.Unrecognized) > 0 || a.Status == StatusHealthy {
		return nil
	}

	isCited := map[string]bool{} // by text
	for _, l := range quoted {
		isCited[l.Text] = true
	}
	for _, d := range AllDiagnoses(r) {
		for _, e := range slices.Concat(d.Evidence, d.Clues) {
			isCited[e.Text] = true
		}
	}

	types := 0
	for _, u := range r.Unrecognized {
		isCrash := func(c diagnosis.Crash) bool { return c.Source == u.Source && c.Line == u.Line }
		introduces := func(e diagnosis.Evidence) bool { // as the CLI's line before the response that it prints
			isResponse := e.Time.IsZero() && strings.HasPrefix(e.Text, "{")
			return isResponse && e.Source == u.Source && e.Line == u.Line+1
		}
		isShown := isCited[u.Text] || slices.ContainsFunc(r.Crashes, isCrash) ||
			slices.ContainsFunc(a.Finding.Evidence, introduces)
		if u.Level != "warning" && u.Disposition == diagnosis.Unexplained && !isShown {
			types++
		}
	}
	for _, s := range r.Signatures {
		isError := s.AliasOf == "" && s.Severity.Rank() >= diagnosis.Error.Rank()
		isExpected := s.Covered || s.InIncident && s.Normal != ""
		if isError && s.Disposition == diagnosis.Unexplained && !isExpected && !isPaste(r) { // a paste's are named
			types++
		}
	}

	if types == 0 {
		return nil
	}
	return []string{textutil.Count(types, "other type of error is", "other types of error are") +
		" unexplained; see --finding 1 --verbose."}
}

func isPaste(r *diagnosis.Result) bool { return r.Excerpt != nil && r.Excerpt.Lines <= maxPastedLines }
