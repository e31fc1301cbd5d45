package summary

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/diagnosis"
)

// past are the verbs of titles. What is over is told in the past tense, and a title says what is.
var past = map[string]string{
	"is": "was", "are": "were", "has": "had", "have": "had", "does": "did", "do": "did", "cannot": "could not", "can": "could",
	"may": "might", "must": "had to", "sees": "saw", "says": "said", "goes": "went", "comes": "came", "gets": "got",
	"takes": "took", "loses": "lost", "keeps": "kept", "runs": "ran", "begins": "began", "breaks": "broke", "hangs": "hung",
	"stands": "stood", "leaves": "left", "writes": "wrote", "finds": "found", "gives": "gave", "sends": "sent", "holds": "held",
	"fits": "fitted", "dials": "dialled", "stops": "stopped", "carries": "carried", "tries": "tried", "carry": "carried",
	"meet": "met", "differ": "differed", "use": "used", "fail": "failed", "reconnect": "reconnected", "try": "tried",
	"waits": "waited", "refuses": "refused", "receives": "received", "starts": "started", "ends": "ended", "names": "named",
	"presents": "presented", "belongs": "belonged", "covers": "covered", "lacks": "lacked", "asks": "asked", "uses": "used",
	"fails": "failed", "rejects": "rejected", "answers": "answered", "panics": "panicked", "closes": "closed",
}

// Title says what a diagnosis is, in the past tense if it is over: the first verb of each part tells its tense.
func Title(d *diagnosis.Diagnosis) string {
	if d.Status != diagnosis.Over {
		return d.Title
	}
	words := strings.Fields(d.Title)
	told, turned := false, false
	for i, w := range words {
		p := past[w]
		if w == "changes" && i == 1 { // "Leadership changes"; elsewhere they are things
			p = "changed"
		}
		if p != "" && !told {
			words[i], told, turned = p, true, true
		}
		told = told && !strings.HasSuffix(w, ",") && !strings.HasSuffix(w, ":")
	}
	if !turned {
		return d.Title
	}
	return strings.Join(words, " ")
}

// names lists up to three nodes, and counts more.
func names(nodes []string) string {
	if len(nodes) > 3 {
		return fmt.Sprintf("%d nodes", len(nodes))
	}
	return strings.Join(nodes, ", ")
}

// extent says whose logs were read: "3 controllers, 2 routers".
func extent(r *diagnosis.Result) string {
	kinds := []struct {
		kind      diagnosis.Kind
		one, many string
	}{{diagnosis.Controller, "controller", "controllers"}, {diagnosis.Router, "router", "routers"},
		{diagnosis.Tunneler, "tunneler", "tunnelers"}, {diagnosis.Client, "client", "clients"}}
	var out []string
	rest := len(r.Nodes)
	for _, k := range kinds {
		n := 0
		for i := range r.Nodes {
			if r.Nodes[i].Kind == k.kind {
				n++
			}
		}
		if rest -= n; n > 0 {
			out = append(out, Count(n, k.one, k.many))
		}
	}
	switch {
	case len(r.Nodes) == 1 && r.Nodes[0].Name != diagnosis.ThisNode:
		return r.Nodes[0].Name
	case rest > 0:
		out = append(out, Count(rest, "node", "nodes"))
	case len(r.Nodes) == 0:
		out = append(out, Count(len(r.Sources), "log", "logs"))
	}
	return strings.Join(out, ", ")
}

func join(sep string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), sep)
}

// Count gives "1 line", "2,345 lines".
func Count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return Thousands(int64(n)) + " " + many
}

// Thousands writes a number with separators.
func Thousands(n int64) string {
	s := fmt.Sprint(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// List gives "a", "a and b", "a, b and c".
func List(names []string) string {
	if n := len(names); n > 1 {
		return strings.Join(names[:n-1], ", ") + " and " + names[n-1]
	}
	return strings.Join(names, "")
}

// Sentence gives a text with a full stop.
func Sentence(s string) string {
	s = strings.TrimSpace(s)
	if s == "" || strings.ContainsAny(s[len(s)-1:], ".!?:") {
		return s
	}
	return s + "."
}

// capital begins a text with a capital letter.
func capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[n:]
}
