package rules

import (
	"fmt"
	"maps"

	"zlog/internal/base/textutil"
)

// hint is a suggestion at the end of an error message. It is computed only when the message is formatted.
type hint func() string

// String implements fmt.Stringer.
func (h hint) String() string { return h() }

// didYouMean suggests the known name that is closest to word. The hint is empty if none is close.
func didYouMean[V any](word string, known map[string]V) hint {
	return func() string {
		if near := textutil.ClosestSpelling(word, maps.Keys(known)); near != "" {
			return fmt.Sprintf("; did you mean %q?", near)
		}
		return ""
	}
}
