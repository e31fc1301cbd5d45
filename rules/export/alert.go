// Package export translates rules into the query and alerting languages of log stores.
package export

import (
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/yamlout"
)

// alertWriter returns a writer for Prometheus-style rule files, as read by vmalert and the Loki ruler. It writes one
// group per category and one alert per rule.
func alertWriter(kind string, query func(*Options, *exportedRule) string) writer {
	return func(opts *Options, exported []*exportedRule) ([]byte, error) {
		return opts.writeAlerts(exported, kind, query)
	}
}

func (o *Options) writeAlerts(
	exported []*exportedRule,
	kind string,
	query func(*Options, *exportedRule) string,
) ([]byte, error) {
	var groups []*yaml.Node
	var rules *yaml.Node
	last := ""
	for _, rule := range exported {
		name := "zlog-" + rule.kind + "-" + rule.category
		if name != last {
			last = name
			rules = yamlList()
			group := yamlMap("name", yamlString(name))
			if kind != "" {
				addPair(group, "type", yamlString(kind))
			}
			addPair(group, "interval", yamlString("1m"))
			addPair(group, "rules", rules)
			groups = append(groups, group)
		}
		rules.Content = append(rules.Content, o.alert(rule, query(o, rule)))
	}
	return yamlout.Encode(yamlMap("groups", yamlList(groups...)))
}

func (o *Options) alert(rule *exportedRule, query string) *yaml.Node {
	labels := yamlMap(
		"severity", yamlString(string(rule.severity)),
		"kind", yamlString(rule.kind),
		"category", yamlString(rule.category),
	)
	if rule.confidence != "" {
		addPair(labels, "confidence", yamlString(string(rule.confidence)))
	}

	notes := yamlMap(
		"title", templateLiteral(oneLine(rule.title)),
		"summary", o.summary(rule),
		"cause", templateLiteral(rule.cause),
		"remedy", templateLiteral(rule.remedy),
	)
	if rule.harmlessWhen != "" {
		addPair(notes, "harmless", templateLiteral(rule.harmlessWhen))
	}
	if len(rule.links) > 0 {
		addPair(notes, "references", templateLiteral(strings.Join(rule.links, "\n")))
	}

	alert := yamlMap(
		"alert", yamlString(strings.TrimPrefix(rule.name(), rule.kind+"-")),
		"expr", yamlString(query),
		"labels", labels,
		"annotations", notes,
	)
	alert.HeadComment = strings.Join(rule.lossComments(), "\n")
	return alert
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
