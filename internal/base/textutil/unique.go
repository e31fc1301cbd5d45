package textutil

import "slices"

// AppendUnique appends s to a list unless it is empty or already there.
func AppendUnique(list *[]string, s string) {
	if s != "" && !slices.Contains(*list, s) {
		*list = append(*list, s)
	}
}
