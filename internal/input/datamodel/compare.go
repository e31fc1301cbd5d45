package datamodel

import (
	"fmt"
	"strings"

	"zlog/internal/base/textutil"
)

// notCompared names what a reset discards although the lists omit it, or although it differs between healthy members.
const notCompared = "Not compared: passwords, MFA secrets, enrollment tokens, revocations (2.0),\n" +
	"identities' service config overrides, and services created with ziti fabric.\n"

// Compare describes what resetting either controller would lose, and reports whether that is anything.
func Compare(a, b *Model) (text string, differ bool) {
	differences := section("Only on "+a.name, onlyOn(a, b)) + section("Only on "+b.name, onlyOn(b, a)) +
		section("On both, with different values", edits(a, b))
	if differences == "" {
		return fmt.Sprintf("%s and %s have the same entities.\n%s", a.name, b.name, notCompared), false
	}
	headline := fmt.Sprintf("%s and %s have different data\n\n", a.name, b.name)
	const advice = "Repeat the changes of the controller that you reset, or revoked access will\n" +
		"return. An entity that only one has may have been deleted on the other.\n"
	return headline + differences + enrollmentSection(a, b) + enrollmentSection(b, a) + advice + notCompared, true
}

// section returns indented lines under a title, or "" if there are none.
func section(title string, lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return title + "\n  " + strings.Join(lines, "\n  ") + "\n\n"
}

// onlyOn lists the entities of m whose IDs other does not have.
func onlyOn(m, other *Model) (lines []string) {
	for _, kind := range kinds {
		for _, e := range m.sorted(kind) {
			if other.find(kind, e.text("id")) == nil {
				lines = append(lines, kind+": "+e.label())
			}
		}
	}
	return lines
}

// edits lists the fields that differ between entities with the same ID.
func edits(a, b *Model) (lines []string) {
	for _, kind := range kinds {
		for _, first := range a.sorted(kind) {
			second := b.find(kind, first.text("id"))
			if second == nil {
				continue
			}
			for _, field := range first.differingFields(second) {
				lines = append(lines, kind+": "+first.label()+", "+textutil.Escape(field),
					"  "+a.name+": "+first.show(field), "  "+b.name+": "+second.show(field))
			}
		}
	}
	return lines
}
