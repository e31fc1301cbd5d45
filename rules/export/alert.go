// Package export translates rules into the query and alerting languages of log stores.
package export

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// alertWriter returns a writer for Prometheus-style rule files, as read by vmalert and the Loki ruler. It writes one
// group per category and one alert per rule.
func alerts(kind string, query func(*Options, *traveller) string) writer {
	return func(e *Options, ts []*traveller) ([]byte, error) { return e.alerts(ts, kind, query) }
}

func (e *Options) alerts(ts []*traveller, kind string, query func(*Options, *traveller) string) ([]byte, error) {
	var groups []*yaml.Node
	var rules *yaml.Node
	last := ""
	for _, t := range ts {
		name := "zlog-" + t.kind + "-" + t.category
		if name != last {
			last, rules = name, list()
			group := mapped("name", str(name))
			if kind != "" {
				pair(group, "type", str(kind))
			}
			pair(group, "interval", str("1m"))
			pair(group, "rules", rules)
			groups = append(groups, group)
		}
		rules.Content = append(rules.Content, e.alert(t, query(e, t)))
	}
	return documents(mapped("groups", list(groups...)))
}

func (e *Options) alert(t *traveller, query string) *yaml.Node {
	labels := mapped("severity", str(string(t.severity)), "kind", str(t.kind), "category", str(t.category))
	if t.sure != "" {
		pair(labels, "confidence", str(string(t.sure)))
	}
	notes := mapped("title", inTemplate(oneLine(t.title)), "summary", e.summary(t), "cause", inTemplate(t.cause), "remedy", inTemplate(t.remedy))
	if t.normal != "" {
		pair(notes, "harmless", inTemplate(t.normal))
	}
	if len(t.former) > 0 {
		pair(notes, "former_ids", str(strings.Join(t.former, " ")))
	}
	if len(t.links) > 0 {
		pair(notes, "references", inTemplate(strings.Join(t.links, "\n")))
	}
	a := mapped("alert", str(strings.TrimPrefix(t.name(), t.kind+"-")), "expr", str(query), "labels", labels, "annotations", notes)
	a.HeadComment = strings.Join(t.remarks(), "\n")
	return a
}

// summary returns the summary annotation of an alert, with template references to the node label and the count.
func (e *Options) summary(t *traveller) *yaml.Node {
	n := inTemplate(t.summary)
	n.Value = strings.NewReplacer("{node}", "{{ $labels."+logQLName(e.Node)+" }}", "{count}", "{{ $value }}").Replace(n.Value)
	return n
}

// templateLiteral returns a YAML string that an alert template renders as s.
func inTemplate(s string) *yaml.Node {
	return str(strings.ReplaceAll(s, "{{", `{{ "{{" }}`))
}
