package export

import (
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/rules"
)

// rawField holds the whole line in the index template of docs/stores.md. That template maps none of a record's keys,
// because their types conflict, so a condition on a key becomes a regular expression over the encoded JSON.
const rawField = "message.raw"

// maxElasticRegexp is the default of index.max_regex_length.
const maxElasticRegexp = 1000

// needsParsedFields reports whether er cannot be evaluated on rawField alone.
func (er *exportedRule) needsParsedFields() bool {
	return len(er.groupBy) > 0 || !er.when.worksOnRawLine()
}

func (c *condition) worksOnRawLine() bool {
	if c.leaf != nil {
		return rawLeaf(c.leaf) != nil
	}
	return !slices.ContainsFunc(c.operands, func(x *condition) bool { return !x.worksOnRawLine() })
}

// rawLeaf returns the query that applies l to rawField, or nil if there is none.
func rawLeaf(l *leaf) jsonObject {
	if l.field == wholeLine {
		return elasticComparison(l, rawField, rawField)
	}
	path := generic.Map(strings.Split(l.field, "."), luceneInJSON.quote)
	pattern := `.*\"` + strings.Join(path, `(\.|\": ?\{[^}]*\")`) + `\": ?`

	switch value := l.valuePattern(); {
	case l.testsPresenceOnly():
		pattern += `([^\"n ]|\"[^\"]).*` // neither null nor ""
	case value == "":
		return nil
	default:
		text, err := luceneInJSON.translate(value)
		if err != nil {
			return nil
		}
		// One word may be a number or a boolean. A phrase is always quoted, and a comma may continue it.
		if (l.op == rules.OpIs || l.op == rules.OpIn) && !strings.Contains(value, " ") {
			pattern += `\"?(` + text + `)\"?[,}].*`
		} else {
			pattern += `\"(` + text + `)\".*`
		}
	}

	if len(pattern) > maxElasticRegexp {
		return nil
	}
	return jsonObject{"regexp": jsonObject{rawField: jsonObject{"value": pattern}}}
}

// valuePattern returns l as a Go regular expression for the decoded value, or "" if l does not compare text.
func (l *leaf) valuePattern() string {
	switch text := regexp.QuoteMeta(l.text); l.op {
	case rules.OpContains:
		return text
	case rules.OpIs:
		return "^" + text + "$"
	case rules.OpPrefix:
		return "^" + text
	case rules.OpSuffix:
		return text + "$"
	case rules.OpRegex:
		return l.text
	case rules.OpIn:
		if l.fold {
			return "^(?i:" + alternation(l.texts) + ")$"
		}
		return "^(?:" + alternation(l.texts) + ")$"
	}
	return ""
}
