package summary

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// describeInconclusive fills in the answer for a result that supports no verdict.
func (a *Answer) describeInconclusive(r *diagnosis.Result) {
	a.Status = StatusInconclusive
	if head, why := inputProblem(r); head != "" {
		a.Headline = head
		a.Explanation = why
		if r.Reason == diagnosis.NoRecords || r.Reason == diagnosis.PoorlyParsed {
			a.Unrecognized = r.Unrecognized
		}
		return
	}

	a.Subtitle = a.describeAnalyzedInput(r)
	switch {
	case r.Reason == diagnosis.EndsFailing && len(r.Inconclusive) > 0:
		a.describeTooEarly(r)
	case len(r.Inconclusive) > 0:
		about := ForFinding(r, &r.Inconclusive[0])
		a.Headline = about.Headline
		a.Subtitle = join(" · ", strings.ToLower(excerptHeadline(r)), describeNodes(r), a.Clock.logSpan(r))
		if about.Finding.Unmatched {
			a.Subtitle = join(" · ", "unrecognized error", nodesUnlessIn(about.Headline, about.Finding),
				WhenInZone(r, a.Clock, about.Finding))
		}
		if about.Finding.Interpreted {
			a.Subtitle = WithZone("too few lines to confirm or rule out a problem", ZoneLabel(r))
		}
		a.Finding = about.Finding
		a.Explanation = about.Explanation
		a.Evidence = about.Evidence
		a.Steps = about.Steps
	case r.Reason == diagnosis.MemberLogMissing:
		a.Headline = "Not enough data: a cluster member is unreachable, and its log is missing or ends early"
		a.Explanation = textutil.Capitalize(EnsurePeriod(UnreachableMemberNote(r)))
	case r.Reason == diagnosis.UnknownErrors:
		a.describeUnknownErrors(r)
	case r.Reason == diagnosis.NodeCrashed && len(r.Crashes) == 0:
		a.describeAbruptRestarts(r)
	case r.Reason == diagnosis.NodeCrashed:
		a.Headline = "A process exited abnormally, and no rule explains why"
	case r.Reason == diagnosis.OnlyEvents:
		a.Headline = "Not enough data: the controller's log is missing"
	case r.Reason == diagnosis.FilesSkipped && slices.ContainsFunc(r.Sources, listsDoubtfulProgram):
		a.Headline = "Not enough data: a container or pod may be down"
		a.Explanation = "No problems were found in the logs, but a program that is not running logs nothing."
	case r.Reason == diagnosis.FilesSkipped && r.HasLimitation(diagnosis.UnassignedPod):
		a.Headline = "Not enough data: a pod is failing, and may not be OpenZiti's"
		a.Explanation = paragraph(a.openFailureNotes(r)...)
	case r.Reason == diagnosis.FilesSkipped:
		a.Headline = "Not enough data: part of the input was not checked"
		a.Explanation = "No problems were found in the rest."
	case r.Reason == diagnosis.TooShort && r.Excerpt != nil && r.Excerpt.Routine:
		a.Headline = "No problem in these " + textutil.Count(r.Excerpt.Lines, "line", "lines") +
			", but they are too few to be sure"
		a.Subtitle = join(" · ", describeNodes(r), a.Clock.logSpan(r))
		a.Explanation = "Each warning was routine or has ended. To be sure, analyze the full logs."
	case r.Reason == diagnosis.TooShort || r.Reason == diagnosis.OnlyWarnings:
		a.Headline = excerptHeadline(r)
		a.Explanation = describeHarmlessMessages(r)
	case r.HasLimitation(diagnosis.ProcessSilent):
		a.Headline = "A process has stopped logging, and may be hung or dead"
		a.Explanation = "Check whether it still runs, with `systemctl status 'ziti*'`."
	case r.HasLimitation(diagnosis.WriterIgnored):
		a.Headline = "Not enough data: " + unfamiliarNames(r, true) + " may use OpenZiti"
		a.Explanation = "No problems were found in the other logs."
	default:
		a.Headline = "Not enough data to rule out a problem"
	}

	a.Notes = slices.Concat(a.silentStopNote(r), a.frequentRestartNotes(r), a.Notes)
	if a.Finding != nil {
		a.Unrecognized = slices.DeleteFunc(slices.Clone(r.Unrecognized), func(u diagnosis.Unknown) bool {
			isCited := func(e diagnosis.Evidence) bool { return e.Source == u.Source && e.Line == u.Line }
			return u.Level == "warning" || slices.ContainsFunc(a.Finding.Evidence, isCited)
		})
	}
}

const unknownText = "No rule explains this text. Add the log of the controller, router or tunneler from the same time."

const unknownFormat = "The input is not in a log format that zlog knows. " + exportAdvice

const unknownKeys = "These JSON lines could be any program's. OpenZiti's records have the keys `time`, `level` and " +
	"`msg`; export them unchanged."

const exportAdvice = "On a systemd host, export a log with " +
	"`journalctl -u ziti-controller` or `journalctl -u ziti-router`."

// explainUnparsed explains a headline that says how little of the input was parsed. A short input may well be the
// output of one of OpenZiti's commands or SDKs.
func explainUnparsed(lines int) string {
	if lines <= maxPastedLines {
		return unknownText
	}
	return unknownFormat
}

// inputProblem returns a headline and an explanation if the input could not be read or parsed.
func inputProblem(r *diagnosis.Result) (head, why string) {
	var lines, records, failed int
	noticed := false
	for i := range r.Sources {
		s := &r.Sources[i]
		// An evidence file is one record, and a skipped file has a note of its own.
		records += s.UsableEvents()
		if s.Evidence {
			lines += s.Events
		} else if !slices.Contains(s.Skipped, evidence.NotRecognized) {
			lines += s.OwnLines()
		}

		noticed = noticed || s.Evidence || s.Notice != ""
		if s.Error != "" {
			failed++
		}
	}

	switch reason := r.Reason; {
	case failed > 0 && failed == len(r.Sources) && lines == 0:
		return "The input could not be read", ""
	case failed > 0:
		return fmt.Sprintf("%d of %s could not be read completely", failed,
				textutil.Count(len(r.Sources), "log", "logs")),
			"No problems were found in the part that was read."
	case countIgnored(r) > 0 && !slices.ContainsFunc(r.Sources, hasOwnText):
		return "No OpenZiti logs in the input", "All lines are from other programs. " + exportAdvice
	case lines == 0 && (noticed || len(r.Sources) == 0):
		return "No logs to analyze", ""
	case reason == diagnosis.EmptyInput || lines == 0:
		return "The input is empty", ""
	case reason == diagnosis.EmptyRange:
		return "No log lines fall within the requested time range", ""
	case len(r.Inconclusive) > 0: // an error in the input says more
	default:
		return parsingProblem(r, lines, records)
	}
	return "", ""
}

// parsingProblem is inputProblem for an input that was read, if too few of its lines are records.
func parsingProblem(r *diagnosis.Result, lines, records int) (head, why string) {
	switch reason := r.Reason; {
	case reason == diagnosis.NoRecords && slices.ContainsFunc(r.Sources, showsRunningUnit):
		return "Not enough data: the unit is running, but its log is missing",
			"systemd shows only that the process has not exited. " + exportAdvice
	case (reason == diagnosis.NoRecords || reason == diagnosis.PoorlyParsed) && isScriptOutput(r):
		return "Not enough data: the input is mostly the output of a script", describeHarmlessMessages(r)
	case reason == diagnosis.NoRecords && slices.ContainsFunc(r.Sources, isGoroutineDump):
		return "The goroutine dump shows no known bug, deadlock or pile-up", "Add the log of the same process."
	case reason == diagnosis.NoRecords && r.IsMostlyPlainJSON():
		return "No log records recognized in " + textutil.Count(lines, "line", "lines"), unknownKeys
	case reason == diagnosis.NoRecords:
		return "No log records recognized in " + textutil.Count(lines, "line", "lines"), explainUnparsed(lines)
	case reason == diagnosis.PoorlyParsed && r.IsMostlyPlainJSON():
		return "Not enough data: few lines are known to be OpenZiti's", unknownKeys
	case reason == diagnosis.PoorlyParsed && records*2 < lines:
		return fmt.Sprintf("Only %d of %s could be parsed", records, textutil.Count(lines, "line", "lines")),
			explainUnparsed(lines)
	}
	return "", ""
}

func hasOwnText(s diagnosis.Source) bool { return s.Lines > s.Blank && !s.IsIgnored() }

func showsRunningUnit(s diagnosis.Source) bool { return s.UnitRunning }

func isGoroutineDump(s diagnosis.Source) bool { return s.IsDump }

func listsDoubtfulProgram(s diagnosis.Source) bool {
	return slices.Contains(s.Skipped, evidence.ListedNotHealthy) || slices.Contains(s.Skipped, evidence.NotListed)
}

func isScriptOutput(r *diagnosis.Result) bool {
	return slices.ContainsFunc(r.Signatures, func(s diagnosis.Signature) bool { return s.FromScript })
}

// describeHarmlessMessages says what the warnings and errors of an excerpt are, if they are few and all are harmless.
func describeHarmlessMessages(r *diagnosis.Result) string {
	const maxDescribed = 2
	var sentences []string
	for i := range r.Signatures {
		if s := &r.Signatures[i]; s.Normal != "" {
			sentences = append(sentences, "Recognized: "+EnsurePeriod(s.Title)+" "+s.Normal)
		}
	}

	if len(sentences) > maxDescribed || len(r.Unrecognized) > 0 {
		return ""
	}
	return paragraph(sentences...)
}

func excerptHeadline(r *diagnosis.Result) string {
	excerpt := r.Excerpt
	switch {
	case excerpt == nil && r.Reason == diagnosis.TooShort:
		return "Not enough data: the logs of one cluster are too short"
	case excerpt == nil || excerpt.Filtered && excerpt.To.Sub(excerpt.From.Time) >= time.Minute:
		return "Not enough data: the input has only warnings and errors"
	case excerpt.From.IsZero() || excerpt.Lines == 1:
		return "Not enough data: only " + textutil.Count(excerpt.Lines, "line", "lines")
	case excerpt.To.Sub(excerpt.From.Time) < time.Second:
		return "Not enough data: " + textutil.Count(excerpt.Lines, "line", "lines") + " covering less than a second"
	}
	return "Not enough data: " + textutil.Count(excerpt.Lines, "line", "lines") + " covering " +
		textutil.Duration(excerpt.To.Sub(excerpt.From.Time))
}

// describeUnknownErrors is the answer when errors that match no rule are all that prevents a healthy verdict.
func (a *Answer) describeUnknownErrors(r *diagnosis.Result) {
	a.Unrecognized = r.Unrecognized
	for _, s := range r.Signatures {
		if s.Disposition == diagnosis.Unexplained {
			a.Headline = textutil.Plural(s.Count, "Unexplained error: ", "Repeated errors: ") + s.Title
			when := "without a date"
			if period := a.Clock.period(s.First, s.Last); period != "" {
				when = textutil.Plural(s.Count, "at ", "from ") + period
			}
			a.Explanation = fmt.Sprintf("This message was logged %s, %s. Run `zlog rules show %s` for what to check.",
				textutil.Plural(s.Count, "once", textutil.Thousands(s.Count)+" times"), when, s.ID)
			a.Notes = a.eventNotes(r)
			return
		}
	}

	a.Headline = "Unrecognized errors in the logs"
	a.Explanation = "No rule explains the errors below, so a problem cannot be ruled out."
	if countErrors(r.Unrecognized) == 0 {
		a.Headline = "Unrecognized warnings keep repeating"
		a.Explanation = "No rule explains the warnings below, so a problem cannot be ruled out."
	}

	for _, u := range r.Unrecognized {
		if u.Because != "" && u.Level != "warning" {
			a.Headline = "Unrecognized error: " + u.Because
			a.Explanation += " Pass a line to `zlog explain` for advice on its underlying error."
			return
		}
	}
}

// countErrors returns the number of unrecognized lines at level error or above.
func countErrors(all []diagnosis.Unknown) int {
	n := 0
	for _, u := range all {
		if u.Level != "warning" {
			n += u.Count
		}
	}
	return n
}

// UnreachableMemberNote describes the first member that is unreachable for a reason that only its missing log could
// show. It returns "" if there is none.
func UnreachableMemberNote(r *diagnosis.Result) string {
	for _, u := range r.Limitations {
		if u.ID == diagnosis.MemberUnreachable {
			return u.Reason
		}
	}
	return ""
}
