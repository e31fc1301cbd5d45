package summary

import (
	"cmp"
	"fmt"
	"strings"

	"zlog/internal/diagnosis"
)

// whyNot says why nothing can be said, in a few words, and what to do about it.
func whyNot(r *diagnosis.Result) (why, then string) {
	lines, events, failed := 0, 0, 0
	for i := range r.Sources {
		s := &r.Sources[i]
		lines, events = lines+s.Lines, events+s.Known()
		if s.Error != "" {
			failed++
		}
	}
	all := len(r.Sources)
	switch {
	case all == 0:
		return "there was nothing to read", ""
	case failed == all && lines == 0:
		return "nothing could be read", ""
	case failed > 0:
		return fmt.Sprintf("%d of %s could not be read to the end", failed, Count(all, "log", "logs")), "Nothing wrong was found in the rest."
	case lines == 0:
		return "the input is empty", ""
	case r.Asked.Empty:
		return "no line lies within the time asked for", ""
	case events*2 < lines:
		why = "no log record that zlog knows in " + Count(lines, "line", "lines")
		if events > 0 {
			why = fmt.Sprintf("zlog understands only %d of %s", events, Count(lines, "line", "lines"))
		}
		return why, "This seems to be the log of another program. Controllers and routers write theirs to the journal of their host."
	}
	if s := OutOfReach(r); s != "" {
		return "a member is out of reach", "Nothing wrong was found in these logs, but " + Sentence(s)
	}
	for _, u := range r.NotAssessable {
		switch u.ID {
		case diagnosis.EventsAlone:
			return "the controller's log is missing", "Give zlog that, too."
		case diagnosis.WarningsAlone:
			return "only warnings and errors are here", "Give zlog the whole logs."
		}
	}
	return "too little was understood", ""
}

// OutOfReach tells of the first member that cannot be reached for a reason that only a missing log tells, "" for none.
func OutOfReach(r *diagnosis.Result) string {
	for _, u := range r.NotAssessable {
		if u.ID == diagnosis.MemberUnreachable {
			return u.Reason
		}
	}
	return ""
}

// MostUnread is how many logs that could not be read are named one by one.
const MostUnread = 3

// doubts says what makes an answer weaker: what was not given, could not be read or not be understood.
func (a *Answer) doubts(r *diagnosis.Result) []string {
	var out []string
	var missing []string
	for _, w := range r.Wanted {
		if w.Node != "" {
			missing = append(missing, w.Node)
		}
	}
	switch n := len(missing); {
	case n > 3:
		out = append(out, fmt.Sprintf("Not given: the logs of %d members.", n))
	case n > 1:
		out = append(out, "Not given: the logs of "+List(missing)+".")
	case n == 1:
		out = append(out, "Not given: the log of "+missing[0]+".")
	}
	folder, unread := Folder(r), 0
	for i := range r.Sources {
		s := &r.Sources[i]
		switch {
		case s.Error != "":
			if unread++; unread <= MostUnread {
				out = append(out, "Not read: "+Reason(s, folder))
			}
		case s.Lines > 0 && s.Unparsed*10 >= s.Lines && s.Events > 0:
			out = append(out, fmt.Sprintf("%s: %d of %s not understood.", strings.TrimPrefix(s.Name, folder), s.Unparsed, Count(s.Lines, "line", "lines")))
		}
	}
	if unread > MostUnread {
		out = append(out, Count(unread-MostUnread, "more log was", "more logs were")+" not read or not to the end.")
	}
	for _, u := range r.NotAssessable {
		if (r.Verdict != diagnosis.Problem || u.ID == diagnosis.NewerRelease || u.ID == diagnosis.WarningsAlone) && u.Limit() && u.ID != diagnosis.LogNotGiven && u.ID != diagnosis.MemberUnreachable {
			out = append(out, capital(Sentence(plain(a.Clock, u.Reason))))
		}
	}
	return out
}

// Reason gives a source's error with its name once and short; folder is what all names begin with.
func Reason(s *diagnosis.Source, folder string) string {
	msg := strings.TrimPrefix(strings.TrimPrefix(s.Error, "open "), "read ")
	msg = strings.TrimPrefix(strings.TrimPrefix(msg, s.Name), ": ")
	name := cmp.Or(strings.TrimPrefix(s.Name, folder), s.Name)
	if name == "-" {
		name = "standard input"
	}
	return name + ": " + Sentence(msg)
}

// Folder gives what all names of sources begin with, up to and with a slash.
func Folder(r *diagnosis.Result) string {
	if len(r.Sources) == 0 {
		return ""
	}
	first := r.Sources[0].Name
	folder := first[:strings.LastIndexAny(first, `/\`)+1]
	for i := range r.Sources {
		for folder != "" && !strings.HasPrefix(r.Sources[i].Name, folder) {
			folder = folder[:strings.LastIndexAny(folder[:len(folder)-1], `/\`)+1]
		}
	}
	return folder
}

// leftOut says that more was found than was asked for.
func leftOut(r *diagnosis.Result) []string {
	a := r.Asked
	if a.LeftOut == 0 {
		return nil
	}
	var by []string
	if a.Node != "" {
		by = append(by, "--node")
	}
	if len(a.Only) > 0 {
		by = append(by, "--only")
	}
	if len(a.Skip) > 0 {
		by = append(by, "--skip")
	}
	if a.Ongoing {
		by = append(by, "--ongoing")
	}
	return []string{Count(a.LeftOut, "diagnosis", "diagnoses") + " left out, as " + List(by) + " says."}
}

// hidden names what files keep out of the report: a file can come with the logs, so nothing vanishes without a word.
func hidden(r *diagnosis.Result) []string {
	var out []string
	named := 0
	for _, f := range r.Hidden.Findings {
		how := "hides"
		if f.ShownAs != "" {
			how = "makes less of"
		} else {
			named++
		}
		out = append(out, fmt.Sprintf("%s %s: %s (%s); --no-ignore shows it.", f.File, how, f.Title, f.Severity))
	}
	if n := len(out); n > 3 {
		out = append(out[:3], fmt.Sprintf("%d more are hidden; --no-ignore shows them.", n-3))
	}
	var rest []string
	for _, h := range []struct {
		n         int
		one, many string
	}{{r.Hidden.Diagnoses - named, "diagnosis", "diagnoses"}, {r.Hidden.Signatures, "kind of known line", "kinds of known lines"},
		{r.Hidden.Unrecognised, "unknown error", "unknown errors"}} {
		if h.n > 0 {
			rest = append(rest, Count(h.n, h.one, h.many))
		}
	}
	if len(rest) > 0 {
		out = append(out, List(rest)+" hidden, as "+List(r.Hidden.Files)+" says; --no-ignore shows all.")
	}
	return out
}
