package export

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"zlog/internal/base/generic"
	"zlog/rules"
)

// unsupportedInElastic returns the reason that Elasticsearch cannot evaluate l, or "" if it can.
func unsupportedInElastic(_ *Options, l *leaf) string {
	switch {
	case l.comparedField() != "":
		return "a query cannot compare two fields"
	case l.indexesArray():
		return "array elements cannot be selected by position"
	case l.op == rules.OpRegex:
		if _, err := luceneRegexp.translate(l.text); err != nil {
			return err.Error()
		}
	}
	return l.notStoredReason()
}

// jsonObject is a JSON object, which is encoded with sorted keys.
type jsonObject = map[string]any

// writeElastic writes a request body for /INDEX/_msearch, with an empty header line and a search for each rule. Every
// hit reports the rule's name in matched_queries. The aggregation "enough" lists the affected nodes and has the rule's
// description in its meta field. Counting windows end at the current time.
func writeElastic(opts *Options, exported []*exportedRule) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	for _, rule := range exported {
		if err := enc.Encode(jsonObject{}); err != nil {
			return nil, err
		}
		if err := enc.Encode(opts.elasticSearchBody(rule)); err != nil {
			return nil, err
		}
	}
	return b.Bytes(), nil
}

func (o *Options) elasticSearchBody(rule *exportedRule) jsonObject {
	filter := []any{o.elasticMatch(rule)}
	if o.Selector != "" {
		filter = append(filter, jsonObject{"query_string": jsonObject{"query": o.Selector}})
	}
	if rule.needsCount() {
		since := jsonObject{"gte": "now-" + o.timeWindow(rule).String()}
		filter = append(filter, jsonObject{"range": jsonObject{"@timestamp": since}})
	}
	for _, f := range rule.groupBy {
		filter = append(filter, jsonObject{"exists": jsonObject{"field": f}})
	}

	about := jsonObject{
		"rule":     rule.name(),
		"title":    oneLine(rule.title),
		"severity": rule.severity,
		"cause":    rule.cause,
		"remedy":   rule.remedy,
	}
	if rule.confidence != "" {
		about["confidence"] = rule.confidence
	}
	if rule.needsParsedFields() {
		about["needs_fields"] = rule.fields()
	}
	if losses := rule.lossComments(); len(losses) > 0 {
		about["weakened"] = losses
	}

	body := jsonObject{"query": jsonObject{"bool": jsonObject{"_name": rule.name(), "filter": filter}}, "size": 10}
	group := o.elasticAggregation(rule)
	group["meta"] = about
	body["aggs"] = jsonObject{"enough": group}
	return body
}

// elasticAggregation returns an aggregation with a bucket for each group (cluster, node and bound fields) that has
// enough matches. If there is nothing to group by, it has a single bucket.
func (o *Options) elasticAggregation(t *exportedRule) jsonObject {
	keys := generic.Map(
		o.groupKeys(t, func(f string) string { return f + o.Keyword }),
		// Without missing, a wrong --node-label would silently leave no buckets.
		func(f string) jsonObject { return jsonObject{"field": f, "missing": "unknown"} },
	)

	often := jsonObject{"min_doc_count": t.minMatches}
	var group jsonObject
	switch len(keys) {
	case 0:
		group = jsonObject{"filters": jsonObject{"filters": jsonObject{"all": jsonObject{"match_all": jsonObject{}}}}}
	case 1:
		maps.Copy(often, keys[0])
		group = jsonObject{"terms": often}
	default:
		often["terms"] = keys
		group = jsonObject{"multi_terms": often}
	}

	if t.minNodes > 1 || len(keys) == 0 {
		group["aggs"] = jsonObject{
			"nodes": jsonObject{"cardinality": jsonObject{"field": o.Node + o.Keyword}},
			"often": jsonObject{
				"bucket_selector": jsonObject{"buckets_path": jsonObject{"count": "_count", "nodes": "nodes"},
					"script": fmt.Sprintf("params.count >= %d && params.nodes >= %d", t.minMatches, t.minNodes)},
			},
		}
	}
	return group
}

// elasticMatch returns the query for the lines that match t. It searches rawField in documents that have it, and the
// parsed fields in the others.
func (o *Options) elasticMatch(t *exportedRule) jsonObject {
	parsed := elasticQuery(t.when, o.elasticLeaf)
	if t.needsParsedFields() {
		return parsed
	}

	hasRaw := jsonObject{"exists": jsonObject{"field": rawField}}
	return jsonObject{"bool": jsonObject{"minimum_should_match": 1, "should": []jsonObject{
		{"bool": jsonObject{"filter": []jsonObject{hasRaw, elasticQuery(t.when, rawLeaf)}}},
		{"bool": jsonObject{"must_not": []jsonObject{hasRaw}, "filter": []jsonObject{parsed}}},
	}}}
}

// elasticQuery translates c, using leafQuery for its leaves.
func elasticQuery(c *condition, leafQuery func(*leaf) jsonObject) jsonObject {
	if c.leaf != nil {
		return leafQuery(c.leaf)
	}
	list := generic.Map(c.operands, func(x *condition) jsonObject { return elasticQuery(x, leafQuery) })
	switch c.join {
	case joinNot:
		return jsonObject{"bool": jsonObject{"must_not": list}}
	case joinAll:
		return jsonObject{"bool": jsonObject{"filter": list}}
	}
	return jsonObject{"bool": jsonObject{"should": list, "minimum_should_match": 1}}
}

// elasticLeaf returns the query for one leaf. Strings are compared with keyword or wildcard fields, because
// match_phrase on an analyzed field would match whole words and ignore case.
func (o *Options) elasticLeaf(l *leaf) jsonObject {
	name := "message"
	if l.field != wholeLine {
		name = l.field
	}
	return elasticComparison(l, name, name+o.Keyword)
}

// elasticComparison returns the query that applies l to the field name, whose text is not analyzed in keyword.
func elasticComparison(l *leaf, name, keyword string) jsonObject {
	switch l.op {
	case rules.OpContains:
		return jsonObject{"wildcard": jsonObject{keyword: jsonObject{"value": "*" + escapeWildcard(l.text) + "*"}}}
	case rules.OpIs:
		return jsonObject{"term": jsonObject{keyword: jsonObject{"value": l.text}}}
	case rules.OpPrefix:
		return jsonObject{"prefix": jsonObject{keyword: jsonObject{"value": l.text}}}
	case rules.OpSuffix:
		return jsonObject{"wildcard": jsonObject{keyword: jsonObject{"value": "*" + escapeWildcard(l.text)}}}
	case rules.OpRegex:
		p, _ := luceneRegexp.translate(l.text) // validated by unsupportedInElastic
		return jsonObject{"regexp": jsonObject{keyword: jsonObject{"value": p}}}
	case rules.OpIn:
		if !l.fold {
			return jsonObject{"terms": jsonObject{keyword: l.texts}}
		}
		var both []string
		for _, t := range l.texts {
			both = append(both, t, strings.ToUpper(t))
		}
		return jsonObject{"terms": jsonObject{keyword: both}}
	case rules.OpExists:
		return jsonObject{"exists": jsonObject{"field": name}}
	}
	return jsonObject{"range": jsonObject{name: jsonObject{comparisonNames[l.op]: json.Number(l.text)}}}
}

// escapeWildcard escapes the characters that are special in a wildcard query.
func escapeWildcard(s string) string {
	return strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`).Replace(s)
}
