// Package logstore reads controller logs from VictoriaLogs, Loki, Elasticsearch or OpenSearch.
//
//	URL ─► Open ─► Store ◄─ client (credentials, TLS, retries, rate limit)
//	                 │
//	      Histogram ─┤ line counts by node and time, which distinguish silence from a failed or short download
//	          Lines ─┘ the lines, chunk by chunk ─► Fetch ─► each node's lines in time order
//
// A store is queried only for lines and counts. The package knows query languages and the ways in which shippers store
// a line, but leaves interpreting the lines to the rules.
package logstore

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Store is a log store that can be queried. Its methods are safe for concurrent use.
type Store interface {
	// Histogram counts the lines of each node in buckets of the given width. It returns the buckets that are not empty,
	// in time order.
	Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error)
	// Lines returns the selected lines. The order is unspecified, except that lines with the same node and time keep
	// the store's order. On error, it also returns the lines received so far.
	Lines(ctx context.Context, sel Selection) ([]Line, error)
	// Values returns the sorted values of label within the selection.
	Values(ctx context.Context, sel Selection, label string) ([]string, error)
	// AddFilter returns query restricted to the lines whose label has the given value.
	AddFilter(query, label, value string) string
	// Explain returns the query that Lines sends for sel.
	Explain(sel Selection) string
}

// Line is one line of a node's log.
type Line struct {
	Node string
	Time int64 // the store's timestamp, in Unix nanoseconds
	Text string
}

// Span is the half-open time range [From, To).
type Span struct{ From, To time.Time }

// Selection identifies a set of lines in a store.
type Selection struct {
	Query string // in the store's query language; empty for all lines that have Label
	Label string // the label or field that names the node
	Node  string // empty for all nodes
	Span  Span

	counted []Bucket // the histogram of a span that includes Span; may be nil
}

// Bucket summarizes the lines of one node in one interval of a histogram.
type Bucket struct {
	Node        string
	Count       int64
	Bytes       int64     // total size of the lines; 0 if the store does not report it
	First, Last time.Time // times of the first and last lines, at the store's precision

	Margin     time.Duration // First and Last may be off by this much
	BeyondSpan bool          // Count may include lines outside the selection's span
}

// Kinds lists the supported stores by their URL scheme prefix.
var Kinds = []string{"victorialogs", "loki", "elasticsearch", "opensearch"}

// Open returns the Store for a URL such as victorialogs+http://logs.example:9428. It does not contact the server.
func Open(raw string, opt Options) (Store, error) {
	u, kind, err := ParseURL(raw)
	if err != nil {
		return nil, err
	}

	opt.kind = kind
	c, err := newClient(u, opt)
	if err != nil {
		return nil, err
	}

	switch kind {
	case "loki":
		return &loki{c: c, pageSize: lokiPageSize, metadataLabels: map[string]bool{}}, nil
	case "victorialogs":
		return &victoriaLogs{c: c}, nil
	}
	return &elastic{c: c, fields: map[string]fieldTypes{}}, nil
}

// MayRejectLines reports whether s may have rejected lines at ingestion, because its mapping gives each field a fixed
// type. Call it after reading from s.
func MayRejectLines(s Store) bool {
	store, ok := s.(*elastic)
	if !ok {
		return false
	}
	store.mu.Lock()
	defer store.mu.Unlock()
	for _, types := range store.fields {
		if types.mapsRecordFields() {
			return true
		}
	}
	return false
}

// ParseURL validates a store URL and splits it into an HTTP URL and the kind of store. It rejects credentials in the
// URL, because other users can see command-line arguments.
func ParseURL(raw string) (*url.URL, string, error) {
	u, err := url.Parse(raw)
	if err != nil {
		return nil, "", errors.New("invalid store URL; expected a URL such as victorialogs+http://host:9428")
	}

	kind, scheme, _ := strings.Cut(u.Scheme, "+")
	isHTTP := scheme == "http" || scheme == "https"
	switch {
	case u.User != nil:
		return nil, "", fmt.Errorf("%s://…@%s: other users can see credentials in a URL; see zlog help stores",
			u.Scheme, u.Host)
	case !slices.Contains(Kinds, kind) || !isHTTP || u.Host == "":
		return nil, "", fmt.Errorf("%s: invalid store URL; expected KIND+http(s)://HOST:PORT, where KIND is one of %s",
			raw, strings.Join(Kinds, ", "))
	case u.RawQuery != "" || u.Fragment != "":
		return nil, "", fmt.Errorf("%s: a store URL cannot contain ? or #", raw)
	}

	u.Scheme = scheme
	u.Path = strings.TrimSuffix(u.Path, "/")
	return u, kind, nil
}
