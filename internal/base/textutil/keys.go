package textutil

import (
	"maps"
	"slices"
)

// SortedKeys returns the keys of m in order. The result is never nil, so that it encodes as a JSON array.
func SortedKeys[V any](m map[string]V) []string {
	keys := slices.AppendSeq(make([]string, 0, len(m)), maps.Keys(m))
	slices.Sort(keys)
	return keys
}

// Intersect reports whether two lists have an element in common.
func Intersect(a, b []string) bool {
	return slices.ContainsFunc(a, func(v string) bool { return slices.Contains(b, v) })
}
