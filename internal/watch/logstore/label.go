package logstore

import (
	"context"
	"errors"
	"net/http"

	"zlog/internal/data/event"
)

// DefaultLabel is the label or field that names the node unless the user chooses another.
const DefaultLabel = "node"

// NodeLabel returns the first of event.ShipperNodeFields that the selected lines have, along with its values. It
// returns "" if they have none. It skips sel.Label, which has already been tried, and ignores sel.Node.
func NodeLabel(ctx context.Context, s Store, sel Selection) (string, []string, error) {
	tried := sel.Label
	for _, label := range event.ShipperNodeFields {
		if label == tried {
			continue
		}
		sel.Label = label
		sel.Node = ""
		values, err := s.Values(ctx, sel, label)
		var rejected *statusError
		switch {
		// The store rejects the label, so the next one is tried.
		case errors.Is(err, errUnusableLabel), errors.As(err, &rejected) && rejected.status == http.StatusBadRequest:
		case err != nil:
			return "", nil, err
		case len(values) > 0:
			return label, values, nil
		}
	}
	return "", nil, nil
}
