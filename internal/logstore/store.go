// Package logstore reads the logs of controllers out of a log store: VictoriaLogs, Loki, Elasticsearch or OpenSearch.
//
//	URL ─► Open ─► Store ◄─ Client (credentials, TLS, retries, rate)
//	                 │
//	       Presence ─┤ how many lines each node has, and when: what is not there is told from what was not fetched
//	          Lines ─┘ the lines, chunk by chunk                   ─► Fetch ─► lines of each node in the order of time
//
// A store is asked for lines and counts, never for judgement: what lines mean is decided where it always is. The
// package knows query languages and the shapes in which shippers store a line, not what any line says.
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

// Store is one log store that is read. Its methods may be called concurrently.
type Store interface {
	// Presence counts the lines of every node in buckets of a width, in the order of time. A bucket without a line
	// does not come.
	Presence(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error)
	// Lines gives the lines of a selection, in no order but that lines of one node and one time come as the store has them. What came before an
	// error comes with it.
	Lines(ctx context.Context, sel Selection) ([]Line, error)
	// Values gives the values that a label has in the selection, sorted.
	Values(ctx context.Context, sel Selection, label string) ([]string, error)
	// Within narrows a query to the lines whose label has a value.
	Within(query, label, value string) string
	// Explain gives the query that Lines asks.
	Explain(sel Selection) string
}

// Line is one line of a node's log.
type Line struct {
	Node string
	Time int64 // nanoseconds since 1970, by the store
	Text string
}

// Span is a half-open span of time: From is in it, To is not.
type Span struct{ From, To time.Time }

// Selection says which lines a question is about.
type Selection struct {
	Query string // in the store's own language; "" for all that have the label
	Label string // that names the node
	Node  string // "" for all nodes
	Span  Span
}

// Bucket counts the lines of one node in a stretch of time.
type Bucket struct {
	Node        string
	Count       int64
	Bytes       int64     // of their texts; 0 if the store does not count them
	First, Last time.Time // of the lines in it, to the nanosecond or as near as the store tells
}

// Kinds are the kinds of store, as URLs begin.
var Kinds = []string{"victorialogs", "loki", "elasticsearch", "opensearch"}

// Open gives the store that a URL such as victorialogs+http://logs.example:9428 names. Nothing is asked of it yet.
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
		return &loki{c: c, page: lokiPage, beside: map[string]bool{}}, nil
	case "victorialogs":
		return &victoriaLogs{c: c}, nil
	}
	return &elastic{c: c, fields: map[string]fieldTypes{}}, nil
}

// Refuses says whether a store that was read may have refused lines when they came, since it gives each field of a record one type.
func Refuses(s Store) bool {
	k, ok := s.(*elastic)
	if !ok {
		return false
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, types := range k.fields {
		if types.strict() {
			return true
		}
	}
	return false
}

// ParseURL checks a store's URL, and gives it without its kind. A URL with a password in it is refused: arguments are seen
// by everybody on the machine.
func ParseURL(raw string) (*url.URL, string, error) {
	u, err := url.Parse(raw)
	if err != nil {
		return nil, "", errors.New("invalid store URL; expected a URL such as victorialogs+http://host:9428")
	}
	kind, scheme, _ := strings.Cut(u.Scheme, "+")
	switch {
	case u.User != nil:
		return nil, "", fmt.Errorf("%s://…@%s: other users can see credentials in a URL; see zlog help stores",
			u.Scheme, u.Host)
	case !slices.Contains(Kinds, kind) || scheme != "http" && scheme != "https" || u.Host == "":
		return nil, "", fmt.Errorf("%s: invalid store URL; expected KIND+http(s)://HOST:PORT, where KIND is one of %s",
			raw, strings.Join(Kinds, ", "))
	case u.RawQuery != "" || u.Fragment != "":
		return nil, "", fmt.Errorf("%s: a store URL cannot contain ? or #", raw)
	}
	u.Scheme = scheme
	u.Path = strings.TrimSuffix(u.Path, "/")
	return u, kind, nil
}
