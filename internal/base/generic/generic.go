// Package generic has the few helpers that several packages need and the standard library lacks.
package generic

import "slices"

// Filter returns a new slice with the elements of list for which holds is true.
func Filter[S ~[]T, T any](list S, holds func(T) bool) S {
	return slices.DeleteFunc(slices.Clone(list), func(v T) bool { return !holds(v) })
}

// Map returns the result of calling f on each element of list.
func Map[T, U any](list []T, f func(T) U) []U {
	out := make([]U, len(list))
	for i, v := range list {
		out[i] = f(v)
	}
	return out
}

// Every reports whether holds is true for all elements of list. It is true for an empty list.
func Every[T any](list []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(list, func(v T) bool { return !holds(v) })
}

// Btoi returns 1 for true and 0 for false, for counts and sort keys.
func Btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Group splits a list into the elements with the same key, in the order in which the keys first appear. It calls key
// once for each element, in order.
func Group[T any, K comparable](list []T, key func(T) K) (groups [][]T) {
	index := make(map[K]int, min(len(list)/2, 1<<12)) // growing it takes longer than filling it
	groupOf := make([]int, len(list))
	var sizes []int
	for n, element := range list {
		k := key(element)
		i, isKnown := index[k]
		if !isKnown {
			i, sizes = len(sizes), append(sizes, 0)
			index[k] = i
		}
		groupOf[n] = i
		sizes[i]++
	}

	all := make([]T, len(list)) // most groups are tiny, so they share one allocation
	groups = slices.Grow(groups, len(sizes))
	for _, size := range sizes {
		groups, all = append(groups, all[:0:size]), all[size:]
	}
	for n, i := range groupOf {
		groups[i] = append(groups[i], list[n])
	}
	return groups
}

// Ensure returns the value for a key, which it first sets to a new zero value if there is none.
func Ensure[K comparable, V any](m map[K]*V, key K) *V {
	value := m[key]
	if value == nil {
		value = new(V)
		m[key] = value
	}
	return value
}
