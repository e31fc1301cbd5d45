package parser

import (
	"errors"
	"slices"
	"testing"
)

// The limit applies before any file is opened.
func TestExpand_RejectsTooManyFiles(t *testing.T) {
	sources, errs := Expand(slices.Repeat([]string{"there is none"}, maxFiles+1), nil, Limits{})
	if len(sources) > 0 || len(errs) != 1 || !errors.Is(errs[0], errTooManyFiles) {
		t.Errorf("%d sources, %v", len(sources), errs[:min(3, len(errs))])
	}
}
