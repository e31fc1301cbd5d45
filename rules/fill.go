package rules

import (
	"strings"
)

// placeholder is {name}, or {name,other|words}: the first of the names that is known, or else the words. A dot before the name
// marks a value that a recipe has and nobody gave it.
var placeholder = lazy(`\{(\.?[a-z][A-Za-z0-9_.,-]*)(?:\|([^{}]*))?\}`)

// nameOf gives the name of a placeholder.
func nameOf(p string) string {
	name, _, _ := strings.Cut(p[1:len(p)-1], "|")
	return name
}

// replaceNames puts something else in the place of each placeholder.
func replaceNames(text string, with func(p, name, words string) string) string {
	if strings.IndexByte(text, '{') < 0 { // most texts
		return text
	}
	return placeholder().ReplaceAllStringFunc(text, func(p string) string {
		name, words, _ := strings.Cut(p[1:len(p)-1], "|")
		return with(p, name, words)
	})
}

// A Value gives what a name in braces stands for, "" if that is not known.
type Value func(name string) string

// first returns the value of the first known name in a comma-separated list. NAME.host and NAME.port are the parts of
// an address. NAME.function (formerly NAME.words) and NAME.called are the qualified and the bare name of the first
// function of a stack.
func (value Value) first(names string) string {
	for name := range strings.SplitSeq(names, ",") {
		if v := value(name); v != "" {
			return v
		}
		if dot := strings.LastIndexByte(name, '.'); dot > 0 && value(name[:dot]) != "" {
			switch name[dot+1:] {
			case "function", "words":
				return qualifiedName(value(name[:dot]))
			case "called":
				return bareName(value(name[:dot]))
			}
		}
		of, isHost := strings.CutSuffix(name, ".host")
		of, isPort := strings.CutSuffix(of, ".port")
		if !isHost && !isPort || of == "" { // {.host} is no part of an address
			continue
		}
		if parts := hostAndPort().FindStringSubmatch(value(of)); parts == nil {
			continue
		} else if isPort {
			return parts[2]
		} else {
			return strings.Trim(parts[1], "[]")
		}
	}
	return ""
}

var hostAndPort = lazy(`^(?:[a-z]+:)??(\[.*\]|[^:]+):(\d+)$`) // tls:host:6262, host:6262, [::1]:6262

// Fill puts values in the place of {names} in prose. What is not known becomes its words, or else <name>.
func Fill(text string, value Value) string {
	return strings.TrimSpace(fillWith(text, value, func(v string) string { return v }, blank))
}

// fillWith puts known and unknown values in the places of names.
func fillWith(text string, value Value, known func(string) string, unknown func(name, words string) string) string {
	return replaceNames(text, func(_, name, words string) string {
		if v := value.first(name); v != "" {
			return known(v)
		}
		return unknown(name, words)
	})
}

// blank stands in prose for a name that is not known: <address> for link.address.
func blank(name, words string) string {
	if words != "" {
		return words
	}
	name, _, _ = strings.Cut(name, ",")
	return "<" + strings.ReplaceAll(name[strings.LastIndexByte(name, '.')+1:], "-", " ") + ">"
}
