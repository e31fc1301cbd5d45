package logstore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// loki is the Store for Grafana Loki, tested against its main branch of November 2026. Loki deduplicates the lines of a
// stream that have the same time and text. A response looks like this:
//
//	{"data":{"resultType":"streams","result":[{"stream":{"node":"ctrl1"},"values":[["17…","{…}"]]}]}}
type loki struct {
	c *client

	mu       sync.Mutex
	pageSize int // lines per request; lowered if the server rejects it

	metadataLabels map[string]bool // labels that are structured metadata rather than stream labels
}

// Values that stay within Loki's default limits, and the path of its API.
const (
	lokiPageSize  = 5000            // max_entries_limit_per_query
	lokiPageBytes = 3 << 20         // beyond 4 MiB, no response arrives (grafana/loki#6568)
	lokiMaxSpan   = 720 * time.Hour // max_query_length is 721 h
	lokiMaxPoints = 10_000          // points per metric query; the limit is 11,000
	lokiAPIPrefix = "/loki/api/v1/"
)

// logQuery returns the LogQL query for sel, which is sel.Query with a matcher for the node added.
func (lo *loki) logQuery(sel Selection) string {
	q := cmp.Or(strings.TrimSpace(sel.Query), "{}")
	matcher := sel.Label + `=~".+"`
	if sel.Node != "" {
		matcher = sel.Label + "=" + strconv.Quote(sel.Node)
	}

	lo.mu.Lock()
	isMetadata := lo.metadataLabels[sel.Label]
	lo.mu.Unlock()
	if !isMetadata {
		return addMatcher(q, matcher)
	}
	if q == "{}" {
		q = `{service_name=~".+"}` // Loki requires a stream matcher, and every stream has this label
	}
	end := selectorEnd(q) + 1
	return q[:end] + " | " + matcher + q[end:]
}

// addMatcher adds the label matcher m to the stream selector of the query q.
func addMatcher(q, m string) string {
	end := selectorEnd(q)
	if end < 0 {
		return "{" + m + "} " + q // q is only a pipeline
	}
	inner := strings.TrimSpace(q[1:end])
	if inner != "" {
		inner = strings.TrimSuffix(inner, ",") + ", "
	}
	return "{" + inner + m + "}" + q[end+1:]
}

// selectorEnd returns the index of the brace that closes the stream selector of q, or -1 if q has no selector.
func selectorEnd(q string) int {
	if !strings.HasPrefix(q, "{") {
		return -1
	}
	var quote byte
	for i := 1; i < len(q); i++ {
		switch c := q[i]; {
		case quote != 0 && c == '\\' && quote == '"':
			i++
		case c == quote:
			quote = 0
		case quote == 0 && (c == '"' || c == '`'):
			quote = c
		case quote == 0 && c == '}':
			return i
		}
	}
	return -1
}

// Explain implements Store.
func (lo *loki) Explain(sel Selection) string { return lo.logQuery(sel) + streamPerTimestamp(sel) }

// AddFilter implements Store.
func (lo *loki) AddFilter(query, label, value string) string {
	return addMatcher(cmp.Or(strings.TrimSpace(query), "{}"), label+"="+strconv.Quote(value))
}

// Values implements Store.
func (lo *loki) Values(ctx context.Context, sel Selection, label string) ([]string, error) {
	q := lo.logQuery(sel)
	if end := selectorEnd(q); end > 0 {
		q = q[:end+1] // the label API accepts only a stream selector
	}

	seen := map[string]bool{}
	for _, s := range splitSpan(sel.Span, lokiMaxSpan) {
		form := url.Values{
			"query": {q},
			"start": {strconv.FormatInt(s.From.UnixNano(), 10)},
			"end":   {strconv.FormatInt(s.To.UnixNano(), 10)},
		}
		path := lokiAPIPrefix + "label/" + url.PathEscape(label) + "/values"
		err := lo.c.doJSON(ctx, request{path: path, form: form, get: true}, func(response gjson.Result) error {
			for _, v := range response.Get("data").Array() {
				seen[v.String()] = true
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}

	if len(seen) == 0 && slices.Contains(otelNodeLabels, label) {
		return lo.metadataValues(ctx, sel, label)
	}
	return slices.Sorted(maps.Keys(seen)), nil
}

// otelNodeLabels are the node labels that Loki stores as structured metadata for logs ingested through OpenTelemetry.
var otelNodeLabels = []string{"k8s_pod_name", "host_name"}

// metadataValues returns the values of a label that is structured metadata. If there are any, later queries treat the
// label as metadata too.
func (lo *loki) metadataValues(ctx context.Context, sel Selection, label string) ([]string, error) {
	lo.mu.Lock()
	lo.metadataLabels[label] = true
	lo.mu.Unlock()

	sel.Label = label
	sel.Node = ""
	buckets, err := lo.Histogram(ctx, sel, min(sel.Span.To.Sub(sel.Span.From)/2, 12*time.Hour))
	seen := map[string]bool{}
	for _, b := range buckets {
		seen[b.Node] = true
	}
	if len(seen) == 0 {
		lo.mu.Lock()
		delete(lo.metadataLabels, label)
		lo.mu.Unlock()
	}
	return slices.Sorted(maps.Keys(seen)), err
}

// Lines implements Store.
func (lo *loki) Lines(ctx context.Context, sel Selection) ([]Line, error) {
	var out []Line
	for _, s := range splitSpan(sel.Span, lokiMaxSpan) {
		sel.Span = s
		lines, err := lo.fetchPages(ctx, sel)
		out = append(out, lines...)
		if err != nil {
			return out, err
		}
	}
	return out, nil
}

// splitSpan divides s into consecutive spans of at most maxLength.
func splitSpan(s Span, maxLength time.Duration) []Span {
	var out []Span
	for from := s.From; from.Before(s.To); from = from.Add(maxLength) {
		out = append(out, Span{from, event.Earlier(from.Add(maxLength), s.To)})
	}
	return out
}

// queryRange runs a range query and calls visit with the node, timestamp and value of each entry. It calls reset before
// each attempt.
func (lo *loki) queryRange(
	ctx context.Context,
	sel Selection,
	form url.Values,
	reset func(),
	visit func(node string, at gjson.Result, text string) error,
) error {
	return lo.c.doJSON(ctx, request{path: lokiAPIPrefix + "query_range", form: form},
		func(response gjson.Result) error {
			reset()
			if s := response.Get("status").String(); s != "success" {
				return fmt.Errorf("%w: status %s", errIncomplete, sanitize(s))
			}

			for _, s := range response.Get("data.result").Array() {
				label := escapeGJSON(sel.Label)
				node := internNodeName(cmp.Or(s.Get("stream."+label).String(), s.Get("metric."+label).String()))
				for _, v := range s.Get("values").Array() {
					pair := v.Array()
					if len(pair) < 2 {
						return wrapIncomplete(fmt.Errorf("entry without timestamp and line: %s", v.Raw))
					}
					if err := visit(node, pair[0], pair[1].String()); err != nil {
						return wrapIncomplete(err)
					}
				}
			}
			return nil
		})
}
