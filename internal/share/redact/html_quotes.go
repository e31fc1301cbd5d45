package redact

import "strings"

// htmlQuotes lists the ways in which HTML escapes a quote, as in an error page that a proxy returned.
var htmlQuotes = []struct{ entity, quote string }{
	{"&quot;", `"`}, {"&#34;", `"`}, {"&#x22;", `"`},
	{"&apos;", "'"}, {"&#39;", "'"}, {"&#x27;", "'"},
}

// redactHTMLQuoted redacts text whose quotes are HTML entities. The entities are kept. It reports whether it
// could decode and redact s as a whole, which it cannot if s also has real quotes.
//
//	hook said &quot;password&quot;:&quot;hunter2&quot;
func (r *Redactor) redactHTMLQuoted(s string, depth int) (string, bool) {
	if depth >= maxDepth || strings.IndexByte(s, '&') < 0 {
		return s, false
	}

	for _, q := range htmlQuotes {
		if !strings.Contains(s, q.entity) {
			continue
		}

		parts := strings.Split(s, q.quote) // so that every quote in a decoded part was an entity
		for i, part := range parts {
			if strings.Contains(part, q.entity) {
				plain := strings.ReplaceAll(part, q.entity, q.quote)
				parts[i] = strings.ReplaceAll(r.redactOnce(plain, depth+1), q.quote, q.entity)
			}
		}

		if len(parts) == 1 {
			return parts[0], true
		}
		s = strings.Join(parts, q.quote)
	}
	return s, false
}
