package summary

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// Of the why so many letters are told first, four lines of a terminal; half of them may be what the logs show. The rest stands below.
const mostWhy = 300

// why gives the cause in a few sentences: what the logs show, and what that means.
func why(d *diagnosis.Diagnosis) string {
	out, cause := Sentence(d.Summary), strings.TrimSpace(d.Cause)
	if cause == "" {
		return fitting(out, mostWhy)
	}
	out = fitting(out, mostWhy*2/3)
	if list, many := strings.CutPrefix(cause, oftenest); many {
		return strings.TrimSpace(out + " " + often(d, list, mostWhy-len(out)))
	}
	first, rest, more := strings.Cut(cause, ". ")
	if more {
		first += "."
	}
	if len(out)+len(first) < 120 && rest != "" { // two short sentences say more than one
		second, _, cut := strings.Cut(rest, ". ")
		if first += " " + second; cut {
			first += "."
		}
	}
	if strings.Contains(out, strings.TrimSuffix(first, ".")) {
		return out
	}
	return strings.TrimSpace(out + " " + first)
}

// fitting gives as many whole sentences as have room, and one at least.
func fitting(text string, room int) string {
	for len(text) > room {
		at := strings.LastIndex(strings.TrimSuffix(text, "."), ". ")
		if at < 0 {
			break
		}
		text = text[:at+1]
	}
	return text
}

// oftenest begins a cause that is a list of possible ones, the most frequent first, with "; or " between them.
const oftenest = "Most often: "

// often gives the possible causes that a line names, else as many as have room, and one at least, and says how many there are besides.
func often(d *diagnosis.Diagnosis, list string, room int) string {
	all, lead := strings.Split(strings.TrimSuffix(list, "."), "; or "), oftenest
	n := len(all)
	if named := slices.DeleteFunc(slices.Clone(all), func(c string) bool { return !namedBy(d, c) }); len(named) > 0 && len(named) < n {
		all, lead = slices.Concat(named, make([]string, n-len(named))), "Most likely: "
		for i := range named {
			_, all[i], _ = strings.Cut(named[i], ": ")
		}
		n = len(named)
	}
	for n > 1 && len(strings.Join(all[:n], "; or ")) > room {
		n--
	}
	out := lead + strings.Join(all[:n], "; or ")
	if n < len(all) && lead == oftenest {
		return out + fmt.Sprintf("; or %s, below.", Count(len(all)-n, "other cause", "other causes"))
	}
	return out + "."
}

// codes are the words of a program's that a cause names before its colon, as in "`lacks a dot`: the file is not a token". Short ones, such as
// `read`, stand in many lines.
var codes = regexp.MustCompile("`([^`]{8,})`|([A-Z][A-Z]+(?:_[A-Z]+)+)")

// namedBy says whether a line of the evidence has words that a cause names.
func namedBy(d *diagnosis.Diagnosis, cause string) bool {
	words, _, says := strings.Cut(cause, ": ")
	if !says {
		return false
	}
	for _, m := range codes.FindAllStringSubmatch(words, -1) {
		for i := range d.Evidence {
			if strings.Contains(strings.ToLower(d.Evidence[i].Text), strings.ToLower(m[1]+m[2])) {
				return true
			}
		}
	}
	return false
}
