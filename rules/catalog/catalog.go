// Package catalog lists and searches rules.
package catalog

import (
	"slices"
	"strings"

	"github.com/sahilm/fuzzy"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// Entry summarizes one rule or recipe.
type Entry struct {
	Kind     string             `json:"kind"` // signature, diagnosis or recipe
	ID       string             `json:"id"`
	Severity diagnosis.Severity `json:"severity"`
	Category string             `json:"category"` // for a diagnosis: fault, transient or client
	Title    string             `json:"title"`

	text string // the searchable text
}

// Contains reports whether the entry's searchable text contains s, ignoring case.
func (e Entry) Contains(s string) bool {
	return strings.Contains(strings.ToLower(e.text), strings.ToLower(s))
}

// Rules returns the diagnoses and then the signatures in set, each sorted by ID.
func Rules(set *rules.Set) []Entry {
	var entries []Entry
	for _, d := range set.Diagnoses {
		entries = append(entries, Entry{KindDiagnosis, d.ID, d.Severity, d.Kind, d.Title, d.SearchText()})
	}
	for _, s := range set.Signatures {
		entries = append(entries, Entry{KindSignature, s.ID, s.Severity, s.Category, s.Title, s.SearchText()})
	}
	return entries
}

// Recipes returns the recipes in set, sorted by ID.
func Recipes(set *rules.Set) []Entry {
	var entries []Entry
	for _, r := range set.Recipes() {
		text := strings.Join([]string{r.ID, r.Title, r.Summary}, " ")
		entries = append(entries, Entry{KindRecipe, r.ID, diagnosis.Info, "procedure", r.Title, text})
	}
	return entries
}

// Search returns up to limit rules and recipes that match query, best first. If query is a log line that a signature
// explains, that signature comes first. read parses such a line.
func Search(set *rules.Set, query string, read rules.ParseFunc, limit int) []Entry {
	entries := append(Rules(set), Recipes(set)...)
	words := strings.Fields(query)
	found := matchWords(entries, words)
	if len(found) == 0 {
		found = matchSubsequence(entries, strings.Join(words, ""))
	}
	found = found[:min(len(found), max(limit, 0))]

	if m := set.Interpret(query, read).Meaning; m != nil && m.Signature != nil && len(words) > 1 {
		explains := func(e Entry) bool { return e.Kind == KindSignature && e.ID == m.Signature.ID }
		found = slices.Insert(slices.DeleteFunc(found, explains), 0, entries[slices.IndexFunc(entries, explains)])
	}
	return append([]Entry{}, found...)
}

// matchWords returns the entries that contain the largest number of the words. A word in the ID ranks above one in the
// title, and that above one elsewhere.
func matchWords(entries []Entry, words []string) []Entry {
	type hit struct {
		Entry
		score int
	}
	var hits []hit
	best := 1
	for _, e := range entries {
		matched := 0
		score := 0
		for _, word := range words {
			if weight := wordWeight(e, strings.ToLower(word)); weight > 0 {
				matched = matched + 1
				score = score + weight
			}
		}
		if matched > best {
			best = matched
			hits = nil
		}
		if matched == best {
			hits = append(hits, hit{e, score})
		}
	}

	slices.SortStableFunc(hits, func(a, b hit) int { return b.score - a.score })
	found := make([]Entry, len(hits))
	for i, h := range hits {
		found[i] = h.Entry
	}
	return found
}

func wordWeight(e Entry, word string) int {
	switch {
	case strings.Contains(e.ID, word):
		return 3
	case strings.Contains(strings.ToLower(e.Title), word):
		return 2
	case e.Contains(word):
		return 1
	}
	return 0
}

// matchSubsequence returns the entries whose ID and title contain the letters in order or, failing that, whose text
// does.
func matchSubsequence(entries []Entry, letters string) []Entry {
	names := make([]string, len(entries))
	texts := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.ID + " " + e.Title
		texts[i] = e.text
	}

	var found []Entry
	for _, candidates := range [][]string{names, texts} {
		for _, m := range fuzzy.Find(letters, candidates) { // sorted by score
			if m.Score > 0 {
				found = append(found, entries[m.Index])
			}
		}
		if len(found) > 0 {
			break
		}
	}
	return found
}
