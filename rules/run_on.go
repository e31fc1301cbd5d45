package rules

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// runOnPlace matches a rule's run-on up to its first ", " outside placeholders and parentheses.
var runOnPlace = textutil.LazyRegexp(`^(?:\{[^{}]*\}|\([^()]*\)|[^,]|,\S|,$)*`)

// FillRunOn reads the run-on of a step, such as "{nodes}, as root", and fills in its placeholders.
func FillRunOn(template string, value ValueFunc) diagnosis.RunOn {
	return readRunOn(template, func(text string) string { return Fill(text, value) })
}

// readRunOn divides a run-on before it applies fill, so that a comma in a value is not taken for the end of the place.
func readRunOn(template string, fill func(string) string) diagnosis.RunOn {
	if template == "" {
		return diagnosis.RunOn{}
	}
	place := runOnPlace().FindString(template)
	manner := strings.TrimPrefix(template[len(place):], ", ")
	return newRunOn(fill(place), fill(manner))
}

// newRunOn lists the hosts of a place. A capture is text, so several hosts arrive as "ctrl1, ctrl2 and ctrl3".
func newRunOn(place, manner string) diagnosis.RunOn {
	on := diagnosis.RunOn{Place: place, Manner: manner}
	if place != "" {
		on.Hosts = strings.Split(strings.ReplaceAll(place, " and ", ", "), ", ")
	}
	return on
}
