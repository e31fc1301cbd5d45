// Package export translates rules into the query and alerting languages of log stores.
package export

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// alertWriter returns a writer for Prometheus-style rule files, as read by vmalert and the Loki ruler. It writes one
// group per category and one alert per rule.
func alertWriter(kind string, query func(*Options, *exportedRule) string) writer {
	return func(e *Options, ts []*exportedRule) ([]byte, error) { return e.writeAlerts(ts, kind, query) }
}

func (o *Options) writeAlerts(
	ts []*exportedRule,
	kind string,
	query func(*Options, *exportedRule) string,
) ([]byte, error) {
	var groups []*yaml.Node
	var rules *yaml.Node
	last := ""
	for _, t := range ts {
		name := "zlog-" + t.kind + "-" + t.category
		if name != last {
			last, rules = name, yamlList()
			group := yamlMap("name", yamlString(name))
			if kind != "" {
				addPair(group, "type", yamlString(kind))
			}
			addPair(group, "interval", yamlString("1m"))
			addPair(group, "rules", rules)
			groups = append(groups, group)
		}
		rules.Content = append(rules.Content, o.alert(t, query(o, t)))
	}
	return encodeDocuments(yamlMap("groups", yamlList(groups...)))
}

func (o *Options) alert(t *exportedRule, query string) *yaml.Node {
	labels := yamlMap(
		"severity", yamlString(string(t.severity)),
		"kind", yamlString(t.kind),
		"category", yamlString(t.category),
	)
	if t.confidence != "" {
		addPair(labels, "confidence", yamlString(string(t.confidence)))
	}
	notes := yamlMap(
		"title", templateLiteral(oneLine(t.title)),
		"summary", o.summary(t),
		"cause", templateLiteral(t.cause),
		"remedy", templateLiteral(t.remedy),
	)
	if t.harmlessWhen != "" {
		addPair(notes, "harmless", templateLiteral(t.harmlessWhen))
	}
	if len(t.formerIDs) > 0 {
		addPair(notes, "former_ids", yamlString(strings.Join(t.formerIDs, " ")))
	}
	if len(t.links) > 0 {
		addPair(notes, "references", templateLiteral(strings.Join(t.links, "\n")))
	}
	a := yamlMap(
		"alert", yamlString(strings.TrimPrefix(t.name(), t.kind+"-")),
		"expr", yamlString(query),
		"labels", labels,
		"annotations", notes,
	)
	a.HeadComment = strings.Join(t.lossComments(), "\n")
	return a
}

// summary returns the summary annotation of an alert, with template references to the node label and the count.
func (o *Options) summary(t *exportedRule) *yaml.Node {
	n := templateLiteral(t.summary)
	n.Value = strings.NewReplacer("{node}", "{{ $labels."+logQLName(o.Node)+" }}", "{count}", "{{ $value }}").
		Replace(n.Value)
	return n
}

// templateLiteral returns a YAML string that an alert template renders as s.
func templateLiteral(s string) *yaml.Node {
	return yamlString(strings.ReplaceAll(s, "{{", `{{ "{{" }}`))
}
