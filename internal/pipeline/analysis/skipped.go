package analysis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/input/streams"
	"zlog/rules"
)

// reportSkipped notes on each source what was not read or not checked. If that may hide a problem, it is a limitation
// of the input.
func (sess *Session) reportSkipped(out *Outcome) {
	result := out.Result
	doubts := doubtsOfListings(out)
	doubts.addUnreadOutputs(out)
	reasons := skipReasons(out, doubts)
	files := 0
	for i := range result.Sources {
		s := &result.Sources[i]
		s.Skipped = slices.Concat(s.Skipped, reasons[s.Name])
		slices.Sort(s.Skipped)
		s.Skipped = slices.Compact(s.Skipped)

		for _, reason := range s.Skipped {
			if s.Notice != "" && !strings.HasSuffix(s.Notice, ".") {
				s.Notice += "."
			}
			skip := evidence.Skip{Source: s.Name, Reason: reason}
			subjects := slices.Concat(out.Evidence.Subjects[skip], doubts[skip])
			s.Notice = strings.TrimSpace(s.Notice + " " + sess.describeSkip(reason, subjects))
		}

		if slices.ContainsFunc(s.Skipped, evidence.MayHideProblem) {
			files++
		}
	}
	if files == 0 {
		return
	}

	result.Limitations = append(result.Limitations, diagnosis.Limitation{
		ID:     diagnosis.NotChecked,
		Reason: textutil.Count(files, "file was", "files were") + " not read or not fully checked",
		Need:   "the input that the notice of each source asks for",
	})
}

// skipReasons returns, by source, why it was not read or a check on it could not run.
func skipReasons(out *Outcome, doubts listingDoubts) map[string][]evidence.Reason {
	sources := out.Result.Sources
	reasons := map[string][]evidence.Reason{}
	listed := map[string]bool{}
	summary := ""
	for i := range sources {
		listed[sources[i].Name] = true
		if s := &sources[i]; s.Lines == s.Blank && s.Error == "" && !s.Evidence && evidence.IsNamedLikeList(s.Name) {
			reasons[s.Name] = append(reasons[s.Name], evidence.EmptyFile)
		}
		if sources[i].Format == string(evidence.KindSummary) {
			summary = sources[i].Name
		}
	}

	for _, skip := range out.Evidence.Skipped {
		if !listed[skip.Source] { // a bundle has a summary instead of the files
			skip.Source = summary
		}
		reasons[skip.Source] = append(reasons[skip.Source], skip.Reason)
	}

	for _, name := range unrecognizedSources(out) {
		if doubts[evidence.Skip{Source: name, Reason: evidence.ToolOutputUnread}] == nil { // that says more
			reasons[name] = append(reasons[name], evidence.NotRecognized)
		}
	}
	for _, name := range plainJSONSources(out.Result) {
		reasons[name] = append(reasons[name], evidence.PlainJSON)
	}
	for skip := range doubts { // the caller sorts them
		reasons[skip.Source] = append(reasons[skip.Source], skip.Reason)
	}
	for _, name := range statusOnlySources(out) {
		if len(reasons[name]) == 0 {
			reasons[name] = append(reasons[name], evidence.StatusOnly)
		}
	}
	for _, name := range uncheckedSources(out) {
		if !slices.ContainsFunc(reasons[name], evidence.MayHideProblem) {
			reasons[name] = append(reasons[name], evidence.NothingChecked)
		}
	}
	return reasons
}

// statusOnlySources returns the terminal sessions that were read whole, and add nothing to the logs beside them.
func statusOnlySources(out *Outcome) (names []string) {
	sources := out.Result.Sources
	if !slices.ContainsFunc(sources, func(s diagnosis.Source) bool { return s.UsableEvents() > 0 }) {
		return nil
	}

	for i := range sources {
		s := &sources[i]
		isOwn := func(m *event.Match) bool { return m.Source == s.Name }
		if s.Session && s.Events+s.Unparsed+len(s.Pods)+len(s.Skipped) == 0 &&
			!slices.ContainsFunc(out.History.Matches, isOwn) {
			names = append(names, s.Name)
		}
	}
	return names
}

// plainJSONSources returns the logs whose records could be any program's. It returns nil if that is true of the whole
// input, since the verdict then says so.
func plainJSONSources(r *diagnosis.Result) (names []string) {
	if r.IsMostlyPlainJSON() {
		return nil
	}

	for i := range r.Sources {
		if s := &r.Sources[i]; s.Events > 0 && s.IsMostlyPlainJSON() {
			names = append(names, s.Name)
		}
	}
	return names
}

// uncheckedSources returns the evidence files if they are the whole input, and no check ran on any of them.
func uncheckedSources(out *Outcome) (names []string) {
	if out.Evidence.RanAnyCheck() {
		return nil
	}

	for i := range out.Result.Sources {
		switch s := &out.Result.Sources[i]; {
		case s.Events == 0:
		case !s.Evidence:
			return nil
		default:
			names = append(names, s.Name)
		}
	}
	return names
}

// maxBannerLines is how many lines of plain text a rotated file may consist of and still count as part of its log. A
// program can print that many before its first record, and systemd after its last.
const maxBannerLines = 5

// unrecognizedSources returns the logs in which no format and no rule recognized a line. It returns nil if that is true
// of the whole input, since the verdict then says so.
func unrecognizedSources(out *Outcome) []string {
	var unknown []*diagnosis.Source
	usable := map[string]bool{} // by the name of the log, without a rotation suffix
	for i := range out.Result.Sources {
		s := &out.Result.Sources[i]
		readAsLog := !s.Evidence && s.Error == "" && len(s.Skipped) == 0
		switch {
		case s.UsableEvents() > 0:
			usable[streams.RotationStem(s.Name)] = true
		case readAsLog && s.Events+s.Unparsed > 0 && s.First.IsZero():
			unknown = append(unknown, s)
		}
	}
	if len(usable) == 0 || len(unknown) == 0 {
		return nil
	}

	matched := map[string]bool{}
	for _, m := range out.History.Matches {
		matched[m.Source] = true
	}
	out.Result.VisitCitations(func(source *string, _ *int) { matched[*source] = true })

	var names []string
	for _, s := range unknown {
		isBanner := s.OwnLines()-s.Blank <= maxBannerLines && (s.Ignored > 0 || usable[streams.RotationStem(s.Name)])
		if !matched[s.Name] && !isBanner {
			names = append(names, s.Name)
		}
	}
	return names
}

// describeSkip returns the pack's wording for a reason: what was skipped, whom that concerns and what to do.
func (sess *Session) describeSkip(reason evidence.Reason, subjects []string) string {
	const maxNamed = 3
	title, step := sess.noteText(string(reason))

	subjects = slices.Compact(slices.Sorted(slices.Values(subjects)))
	subjects = slices.DeleteFunc(subjects, func(s string) bool { return s == "" })
	if len(subjects) > 0 {
		title += " (" + textutil.AndAtMost(subjects, maxNamed, "others") + ")"
	}
	return title + ". " + step
}

// noteText returns the title and the first step of a recipe.
func (sess *Session) noteText(id string) (title, step string) {
	set := sess.analyzer.Rules
	recipe := set.Recipe(id)
	if recipe == nil {
		return id, ""
	}

	if steps := set.Steps(recipe.Steps.Get(), func(string) string { return "" }, rules.LineContext{}); len(steps) > 0 {
		step = steps[0].Do
	}
	return recipe.Title, step
}
