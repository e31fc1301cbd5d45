package fill

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A ListFunc returns the nodes that a placeholder name lists, or nil if its value is not a list. The ValueFunc has the
// same list as the reader sees it, which may be shortened: "er1, er2, er3 and 5 others".
type ListFunc func(name string) []string

// Of returns the nodes that a name lists. A nil ListFunc has no lists.
func (lists ListFunc) Of(name string) []string {
	if lists == nil {
		return nil
	}
	return lists(name)
}

// First returns the nodes of the name that value.First selects from a comma-separated list.
func (lists ListFunc) First(names string, value ValueFunc) []string {
	for name := range strings.SplitSeq(names, ",") {
		if value.First(name) != "" {
			return lists.Of(name)
		}
	}
	return nil
}

// runOnPlace matches a rule's run-on up to its first ", " outside placeholders and parentheses.
var runOnPlace = textutil.LazyRegexp(`^(?:\{[^{}]*\}|\([^()]*\)|[^,]|,\S|,$)*`)

// placePart matches a placeholder, or the words between two.
var placePart = textutil.LazyRegexp(`\{[^{}]*\}|[^{]+`)

// SplitRunOn divides the run-on of a rule, such as "{nodes}, as root".
func SplitRunOn(template string) (place, manner string) {
	place = runOnPlace().FindString(template)
	return place, strings.TrimPrefix(template[len(place):], ", ")
}

// RunOn reads the run-on of a rule, and fills in its placeholders. lists may be nil.
func RunOn(template string, value ValueFunc, lists ListFunc) diagnosis.RunOn {
	if template == "" {
		return diagnosis.RunOn{}
	}

	place, manner := SplitRunOn(template)
	on := diagnosis.RunOn{Place: Prose(place, value), Manner: Prose(manner, value)}
	for _, part := range placePart().FindAllString(strings.TrimPrefix(place, "on "), -1) {
		on.Hosts = append(on.Hosts, hostsOf(part, value, lists)...)
	}
	return on
}

// hostsOf returns the hosts in one part of a place. A value is never divided, since a name may contain any words.
func hostsOf(part string, value ValueFunc, lists ListFunc) []string {
	if p := WholePlaceholder(part); p != nil {
		if nodes := lists.First(p.Names, value); len(nodes) > 0 {
			return nodes
		}
		return []string{Prose(part, value)}
	}

	var hosts []string
	for words := range strings.SplitSeq(part, " and ") {
		words = strings.TrimSpace(words)
		if words != "" {
			hosts = append(hosts, words)
		}
	}
	return hosts
}
