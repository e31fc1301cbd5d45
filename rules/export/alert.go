// Package export writes rules in the languages of log stores.
package export

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// alerts writes one document of Prometheus's shape, as vmalert and Loki's ruler read it: a group a category, an alert a traveller.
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

// summary puts the alert's own labels and value in.
func (e *Options) summary(t *traveller) *yaml.Node {
	n := inTemplate(t.summary)
	n.Value = strings.NewReplacer("{node}", "{{ $labels."+logQLName(e.Node)+" }}", "{count}", "{{ $value }}").Replace(n.Value)
	return n
}

// inTemplate gives a text that a template engine leaves as it is.
func inTemplate(s string) *yaml.Node {
	return str(strings.ReplaceAll(s, "{{", `{{ "{{" }}`))
}
