package logstore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// elastic is the Store for Elasticsearch and OpenSearch, which share a query DSL. It first requests the field types,
// which determine how nodes can be filtered and aggregated. Times have millisecond precision, like aggregations. Lines
// with the same time are ordered by Filebeat's file offset and then by the shard's sequence number.
//
//	_field_caps ─► page ─► page ─► …
//
// Each page starts at the last timestamp of the previous one. This avoids point-in-time contexts, of which a server
// allows only a limited number.
type elastic struct {
	c *client

	noSequenceNumbers atomic.Bool  // sorting by _seq_no has failed
	maxPageSize       atomic.Int64 // index.max_result_window, if the server has named a lower one

	mu     sync.Mutex
	fields map[string]fieldTypes // cached by first field name and query
}

// fieldTypes maps each searchable field to its types, and each type to the indices that use it. The list of indices is
// empty if the field has the same type in all of them.
type fieldTypes map[string]map[string][]string

// has reports whether the field or its keyword subfield exists.
func (t fieldTypes) has(field string) bool { return len(t[field])+len(t[field+".keyword"]) > 0 }

// mapsRecordFields reports whether the index maps every field of a log record, in which case it rejects records with a
// conflicting type. Only such a mapping has a func field.
func (t fieldTypes) mapsRecordFields() bool { return t.has("func") || t.has("json.func") }

const (
	elasticPageSize    = 5000   // documents per response
	elasticMaxPageSize = 10_000 // index.max_result_window
	elasticMaxNodes    = 1000   // maximum number of nodes to count
	elasticMaxValues   = 10_000 // maximum number of values of a label, such as clusters
)

type dict = map[string]any

// allowNoIndices holds the parameters that let an index pattern match nothing.
var allowNoIndices = url.Values{"ignore_unavailable": {"true"}, "allow_no_indices": {"true"}}

// post sends a JSON request and returns the response. A partial response is an error.
func (e *elastic) post(ctx context.Context, path string, form url.Values, body any) (out gjson.Result, err error) {
	data, err := json.Marshal(body)
	if err != nil {
		return out, err
	}
	q := request{path: "/" + cmp.Or(e.c.opt.Index, "_all") + path, form: form, json: data}
	err = e.c.doJSON(ctx, q, func(response gjson.Result) error {
		out = response
		return checkComplete(response)
	})
	return out, err
}

// checkComplete returns an error if a response lacks the results of a shard or a remote cluster.
//
// OpenSearch counts an unassigned shard as neither successful nor failed (AbstractSearchAsyncAction.onShardFailure),
// so only the total reveals it. Skipped shards are included in the successful ones.
func checkComplete(response gjson.Result) error {
	shards, clusters := response.Get("_shards"), response.Get("_clusters")
	total := shards.Get("total").Int()
	missing := shards.Get("failed").Int()
	if successful := shards.Get("successful"); successful.Exists() {
		missing = max(missing, total-successful.Int())
	}

	switch {
	case missing > 0:
		reason := cmp.Or(sanitize(shards.Get("failures.0.reason.reason").String()), "check for unassigned shards")
		return fmt.Errorf("%w: %d of %d shards did not respond: %s", errIncomplete, missing, total, reason)
	case response.Get("timed_out").Bool():
		return fmt.Errorf("%w: the search timed out", errIncomplete)
	case clusters.Get("skipped").Int()+clusters.Get("partial").Int()+clusters.Get("failed").Int() > 0:
		return fmt.Errorf("%w: not all %d clusters responded", errIncomplete, clusters.Get("total").Int())
	}
	return nil
}

// search runs a query or an aggregation.
func (e *elastic) search(ctx context.Context, body dict) (gjson.Result, error) {
	body["track_total_hits"] = false
	form := url.Values{"allow_partial_search_results": {"false"}}
	maps.Copy(form, allowNoIndices)
	return e.post(ctx, "/_search", form, body)
}

// ceilMillis returns t as Unix milliseconds, rounded up. Rounding both ends of a half-open span up keeps the same whole
// milliseconds inside it.
func ceilMillis(t time.Time) int64 {
	ns := t.UnixNano()
	ms := ns / 1e6
	if ns > ms*1e6 {
		ms++
	}
	return ms
}

// rangeFilter returns the filter that matches the time range s.
func (e *elastic) rangeFilter(s Span) dict {
	return dict{
		"range": dict{"@timestamp": dict{"gte": ceilMillis(s.From), "lt": ceilMillis(s.To), "format": "epoch_millis"}},
	}
}

// filters returns the filters that match sel, using label as the node field.
func (e *elastic) filters(sel Selection, label string) []any {
	filter := []any{e.rangeFilter(sel.Span)}
	if sel.Query != "" {
		filter = append(filter, dict{"query_string": dict{"query": sel.Query}})
	}
	if sel.Node != "" {
		return append(filter, dict{"term": dict{label: dict{"value": sel.Node}}})
	}
	return append(filter, dict{"exists": dict{"field": label}})
}

func boolQuery(filter []any) dict { return dict{"bool": dict{"filter": filter}} }

// loadFieldTypes returns the types of the fields that may identify the nodes of sel. It requests the fields of all
// common shippers together and caches the result.
func (e *elastic) loadFieldTypes(ctx context.Context, sel Selection) (fieldTypes, error) {
	names := event.ShipperNodeFields
	if !slices.Contains(names, sel.Label) {
		names = []string{sel.Label}
	}

	key := names[0] + "\x00" + sel.Query
	e.mu.Lock()
	known := e.fields[key]
	e.mu.Unlock()
	if known != nil {
		return known, nil
	}

	form := url.Values{
		"fields": {strings.Join(names, ",") + "," + strings.Join(names, ".keyword,") + ".keyword,func,json.func"},
	}
	maps.Copy(form, allowNoIndices)
	caps, err := e.post(ctx, "/_field_caps", form, dict{"index_filter": e.rangeFilter(sel.Span)})
	if err != nil {
		return nil, err
	}

	types := fieldTypes{}
	caps.Get("fields").ForEach(func(name, byType gjson.Result) bool {
		byType.ForEach(func(kind, info gjson.Result) bool {
			if !info.Get("searchable").Bool() ||
				kind.Str == "unmapped" || kind.Str == "object" || kind.Str == "nested" {
				return true
			}
			if types[name.Str] == nil {
				types[name.Str] = map[string][]string{}
			}
			indices := []string{}
			for _, i := range info.Get("indices").Array() {
				indices = append(indices, i.Str)
			}
			types[name.Str][kind.Str] = indices
			return true
		})
		return true
	})

	e.mu.Lock()
	defer e.mu.Unlock()
	e.fields[key] = types
	return types, nil
}

// aggregationField returns the name under which the node label of sel can be aggregated.
func (e *elastic) aggregationField(ctx context.Context, sel Selection) (string, error) {
	types, err := e.loadFieldTypes(ctx, sel)
	if err != nil {
		return "", err
	}
	label, err := aggregatableName(sel.Label, types)
	if err != nil {
		return "", fmt.Errorf("%s: %w", e.c.base.Host, err)
	}
	return label, nil
}

// errUnusableLabel means that a field cannot be used to distinguish nodes.
var errUnusableLabel = errors.New("choose another field with --node-label")

// aggregatableName returns label, or its keyword subfield if label is a text field.
func aggregatableName(label string, types fieldTypes) (string, error) {
	text, ok := types[label]["text"]
	switch {
	case !ok:
		return label, nil
	case len(types[label]) > 1:
		return "", fmt.Errorf("field %q has type text in %s but another type in other indices; narrow --index",
			label, JoinFirst(text, 3))
	case len(types[label+".keyword"]) == 0:
		return "", fmt.Errorf(
			"field %q has type text and no keyword subfield, so it cannot be aggregated; %w",
			label,
			errUnusableLabel,
		)
	}
	return label + ".keyword", nil
}

// JoinFirst joins up to limit names with commas, and summarizes the rest as "and N more".
func JoinFirst(names []string, limit int) string {
	if len(names) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
	}
	return strings.Join(names, ", ")
}

// Histogram implements Store.
func (e *elastic) Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	label, err := e.aggregationField(ctx, sel)
	if err != nil {
		return nil, err
	}

	ends := dict{"first": dict{"min": dict{"field": "@timestamp"}}, "last": dict{"max": dict{"field": "@timestamp"}}}
	interval := fmt.Sprintf("%ds", max(1, int64(width/time.Second)))
	times := dict{
		"date_histogram": dict{"field": "@timestamp", "fixed_interval": interval, "min_doc_count": 1},
		"aggs":           ends,
	}
	nodes := dict{"terms": dict{"field": label, "size": elasticMaxNodes}, "aggs": dict{"times": times}}

	query := boolQuery(e.filters(sel, label))
	response, err := e.search(ctx, dict{"size": 0, "query": query, "aggs": dict{"nodes": nodes}})
	if err != nil {
		return nil, err
	}
	if response.Get("aggregations.nodes.sum_other_doc_count").Int() > 0 {
		return nil, fmt.Errorf("more than %d nodes; select one cluster with --query", elasticMaxNodes)
	}

	var out []Bucket
	response.Get("aggregations.nodes.buckets").ForEach(func(_, node gjson.Result) bool {
		node.Get("times.buckets").ForEach(func(_, b gjson.Result) bool {
			out = append(out, Bucket{
				Node:  node.Get("key").String(),
				Count: b.Get("doc_count").Int(),
				First: time.UnixMilli(int64(b.Get("first.value").Float())),
				Last:  time.UnixMilli(int64(b.Get("last.value").Float())),
			})
			return true
		})
		return true
	})
	slices.SortFunc(out, func(a, b Bucket) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Node, b.Node)) })
	return out, nil
}

// Lines implements Store. The last millisecond of a full page may be incomplete, so it is fetched with the next page.
func (e *elastic) Lines(ctx context.Context, sel Selection) ([]Line, error) {
	label, err := e.aggregationField(ctx, sel)
	if err != nil {
		return nil, err
	}
	var out []Line
	for size := elasticPageSize; ; {
		largest := int(cmp.Or(e.maxPageSize.Load(), elasticMaxPageSize))
		size = min(size, largest)
		query := boolQuery(e.filters(sel, label))
		response, err := e.searchInWriteOrder(ctx, dict{"size": size, "query": query})
		if allowed := resultWindowIn(err); 0 < allowed && allowed < size {
			e.maxPageSize.Store(int64(allowed))
			continue
		}
		if err != nil {
			return out, err
		}

		pageStart := len(out)
		for _, hit := range response.Get("hits.hits").Array() {
			l, err := e.parseHit(sel, hit)
			if err != nil {
				return out, err
			}
			out = append(out, l)
		}
		if len(out)-pageStart < size {
			return out, nil
		}

		last := out[len(out)-1].Time
		from := pageStart + slices.IndexFunc(out[pageStart:], func(l Line) bool { return l.Time == last })
		out = out[:from]
		switch {
		case from > pageStart:
			sel.Span.From = time.Unix(0, last)
			size = elasticPageSize
		case size < largest:
			size = largest
		default:
			return out, fmt.Errorf("%w: more than %d lines at %s", errTimestampOverflow, largest, formatNanos(last))
		}
	}
}

// resultWindowError matches the error for a page size that is too high:
//
//	Result window is too large, from + size must be less than or equal to: [1000] but was [5000].
var resultWindowError = regexp.MustCompile(`Result window is too large.*?\[(\d+)\]`)

// resultWindowIn returns the page size that the server names in err, or 0.
func resultWindowIn(err error) (size int) {
	if rejected, ok := errors.AsType[*statusError](err); ok {
		if m := resultWindowError.FindStringSubmatch(rejected.text); m != nil {
			size, _ = strconv.Atoi(m[1])
		}
	}
	return size
}

// sortByWriteOrder sorts documents by time, and then in the order in which they were written.
var sortByWriteOrder = []any{
	dict{"@timestamp": dict{"order": "asc", "numeric_type": "date_nanos", "unmapped_type": "date"}},
	dict{"log.offset": dict{"order": "asc", "unmapped_type": "long"}},
	dict{"_seq_no": dict{"order": "asc", "unmapped_type": "long"}},
}

// searchInWriteOrder runs a query sorted by sortByWriteOrder. An index with index.disable_sequence_numbers rejects the
// last sort key, so after such an error the key is left out.
func (e *elastic) searchInWriteOrder(ctx context.Context, body dict) (gjson.Result, error) {
	if !e.noSequenceNumbers.Load() {
		body["sort"] = sortByWriteOrder
		response, err := e.search(ctx, body)
		var rejected *statusError
		if !errors.As(err, &rejected) || rejected.status != http.StatusBadRequest {
			return response, err
		}
	}
	body["sort"] = sortByWriteOrder[:len(sortByWriteOrder)-1]
	response, err := e.search(ctx, body)
	if err == nil {
		e.noSequenceNumbers.Store(true)
	}
	return response, err
}

// parseHit converts a search hit to a Line.
func (e *elastic) parseHit(sel Selection, hit gjson.Result) (Line, error) {
	source := hit.Get("_source")
	at := hit.Get("sort.0")
	if !source.IsObject() || at.Type != gjson.Number {
		return Line{}, wrapIncomplete(fmt.Errorf("document without _source or timestamp: %s", sanitize(hit.Raw)))
	}

	fields := flatten(source, "", nil)
	label := strings.TrimSuffix(sel.Label, ".keyword")
	node := sel.Node
	stamp := ""
	for _, f := range fields {
		switch f.key {
		// In OpenTelemetry's mapping, attributes can be searched without their prefix but are stored with it.
		case label, "resource.attributes." + label, "attributes." + label:
			node = cmp.Or(node, f.value.String())
		case "@timestamp":
			stamp = f.value.String()
		}
	}
	return Line{Node: node, Time: at.Int() / 1e6 * 1e6, Text: originalLine(fields, []string{sel.Label}, stamp)}, nil
}

// Values implements Store.
func (e *elastic) Values(ctx context.Context, sel Selection, label string) ([]string, error) {
	probe := sel
	probe.Label = label
	if types, err := e.loadFieldTypes(ctx, probe); err != nil || !types.has(label) {
		return nil, err
	}
	by, err := e.aggregationField(ctx, probe)
	if err != nil {
		return nil, err
	}

	response, err := e.search(ctx, dict{"size": 0, "query": boolQuery(e.filters(sel, sel.Label)),
		"aggs": dict{"values": dict{"terms": dict{"field": by, "size": elasticMaxValues}}}})
	if err != nil {
		return nil, err
	}
	if response.Get("aggregations.values.sum_other_doc_count").Int() > 0 {
		return nil, fmt.Errorf("more than %d values of %q; select fewer with --query", elasticMaxValues, label)
	}

	var out []string
	for _, b := range response.Get("aggregations.values.buckets").Array() {
		out = append(out, b.Get("key").String())
	}
	slices.Sort(out)
	return out, nil
}

// AddFilter implements Store.
func (e *elastic) AddFilter(query, label, value string) string {
	is := fieldNameEscaper.Replace(label) + `:"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(value) + `"`
	if query == "" {
		return is
	}
	return "(" + query + ") AND " + is
}

// fieldNameEscaper escapes the characters that are special in a field name of a query string.
var fieldNameEscaper = strings.NewReplacer(" ", `\ `, ":", `\:`, "(", `\(`, ")", `\)`, `"`, `\"`, "*", `\*`)

// Explain implements Store.
func (e *elastic) Explain(sel Selection) string {
	text, _ := json.Marshal(boolQuery(e.filters(sel, sel.Label))) // cannot fail for maps of strings and numbers
	return string(text)
}
