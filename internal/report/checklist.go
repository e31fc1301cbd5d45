package report

import (
	_ "embed"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
)

const (
	maxNamedNodes  = 3 // in one line of a checklist or an issue
	maxWantedItems = 3
)

//go:embed checklist.yaml
var checklistYAML []byte

// checklistAdvice is the content of checklist.yaml, which describes its fields.
type checklistAdvice struct {
	Logs     map[diagnosis.MapRole]string
	Versions map[diagnosis.Kind]string
	Items    []checklistRequest
}

type checklistRequest struct {
	What, Command, Format string
	Layers                []diagnosis.Layer
	Findings, Signatures  []string
}

// Checklist lists what support may ask for about the leading incident, and whether the input already provides it.
func Checklist(r *diagnosis.Result) []diagnosis.ChecklistItem {
	var advice checklistAdvice
	if err := yaml.Unmarshal(checklistYAML, &advice); err != nil {
		panic(err) // the file is embedded
	}

	r = diagnosis.ForPrograms(r)
	lead := &diagnosis.Diagnosis{}
	if found := summary.Findings(r); len(found) > 0 {
		lead = found[0]
	}
	nodes := centralNodes(r, lead)

	items := slices.Concat(advice.missingLogs(r, lead), incompleteLogs(r, lead, nodes))
	if len(items) == 0 {
		items = append(items, diagnosis.ChecklistItem{
			What: "logs", State: "present",
			Label: textutil.Count(len(diagnosis.WithoutOutputs(r.Nodes)), "node", "nodes"),
		})
	}

	items = append(items, advice.versions(withWitnesses(r, lead, nodes))...)
	for _, request := range advice.Items {
		if slices.Contains(request.Layers, lead.Layer) || containsAny(lead.ID+" "+lead.Fault, request.Findings) {
			items = append(items, request.check(r))
		}
	}
	return items
}

// centralNodes returns the logged nodes that are at fault for d or, without any, those that reported it. If d names no
// node, it returns all of them.
func centralNodes(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.Node {
	for _, names := range [][]string{d.Place, d.Nodes} {
		isOther := func(n diagnosis.Node) bool { return !slices.Contains(names, n.Name) }
		if nodes := slices.DeleteFunc(slices.Clone(r.Nodes), isOther); len(nodes) > 0 {
			return nodes
		}
	}
	return r.Nodes
}

// withWitnesses returns the central nodes of d, followed by the other nodes whose lines are its evidence.
func withWitnesses(r *diagnosis.Result, d *diagnosis.Diagnosis, central []diagnosis.Node) []diagnosis.Node {
	nodes := slices.Clone(central)
	witnesses := summary.NodesWithLines(d)
	for _, n := range r.Nodes {
		isCentral := slices.ContainsFunc(central, func(c diagnosis.Node) bool { return c.Name == n.Name })
		if !isCentral && slices.Contains(witnesses, n.Name) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// missingLogs asks for the logs of the nodes that are at fault for d but have none.
func (c *checklistAdvice) missingLogs(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.ChecklistItem {
	if len(r.Nodes) == 0 {
		return []diagnosis.ChecklistItem{{What: "logs", State: "missing", Label: "no log could be parsed"}}
	}
	if d.Map == nil {
		return nil
	}

	window := ""
	if from, to := summary.LogTimeRange(r); event.HasDate(from) {
		zone := " UTC"
		if diagnosis.AssumesZoneOf(d, r.Nodes) {
			zone = "" // journalctl then uses that of its host
		}
		window = fmt.Sprintf(` --since "%s" --until "%s"`,
			timefmt.UTC.Format(from, timefmt.DateSecond)+zone, timefmt.UTC.Format(to, timefmt.DateSecond)+zone)
	}

	names := map[diagnosis.MapRole][]string{}
	for _, e := range d.Map.Elements {
		isWanted := slices.ContainsFunc(r.Wanted, func(w diagnosis.Wanted) bool { return w.Node == e.Name })
		// A lone log keeps the name of its file, whereas the map names its identity.
		isOwn := e.Role == diagnosis.MapClient && len(r.Nodes) == 1 && r.Nodes[0].Kind == diagnosis.Tunneler
		lacksLog := e.Role.IsNode() && !e.Logged && e.Name != ""
		if e.State == diagnosis.MapFailed && lacksLog && !isWanted && !isOwn {
			names[e.Role] = append(names[e.Role], e.Name)
		}
	}

	var items []diagnosis.ChecklistItem
	for _, role := range slices.Sorted(maps.Keys(names)) {
		items = append(items, diagnosis.ChecklistItem{
			What: textutil.Plural(len(names[role]), "the log from ", "the logs from ") +
				textutil.AndAtMost(names[role], maxNamedNodes, "more"),
			State: "missing", Label: "the other logs place the fault there",
			Command: strings.ReplaceAll(c.Logs[role], "{window}", window),
		})
	}
	return items
}

// incompleteLogs asks for the files that could not be read, and for what the analysis missed about d or the nodes.
func incompleteLogs(r *diagnosis.Result, d *diagnosis.Diagnosis, nodes []diagnosis.Node) []diagnosis.ChecklistItem {
	var items []diagnosis.ChecklistItem
	for _, w := range r.Wanted {
		words := strings.Fields(strings.ReplaceAll(w.What, ",", " "))
		isNamed := func(n diagnosis.Node) bool { return slices.Contains(words, n.Name) }
		isAtFault := func(n diagnosis.Node) bool {
			return isNamed(n) && (len(d.Place) == 0 || slices.Contains(d.Place, n.Name))
		}
		if slices.ContainsFunc(nodes, isAtFault) || !slices.ContainsFunc(r.Nodes, isNamed) {
			items = append(items, diagnosis.ChecklistItem{What: w.What, State: "missing", Label: w.Why})
		}
	}
	items = items[:min(len(items), maxWantedItems)]

	var unread []string
	for _, s := range r.Sources {
		if s.Error != "" {
			unread = append(unread, s.Name)
		}
	}
	if len(unread) > 0 {
		items = append(items, diagnosis.ChecklistItem{
			What:  "an intact copy of " + textutil.AndAtMost(unread, maxNamedNodes, "more"),
			State: "partly", Label: "reading failed",
		})
	}
	return items
}

// versions asks for the versions that the logs of the nodes do not show.
func (c *checklistAdvice) versions(nodes []diagnosis.Node) []diagnosis.ChecklistItem {
	names := map[string][]string{} // by command
	for _, n := range nodes {
		if n.Version == "" {
			names[c.Versions[n.Kind]] = append(names[c.Versions[n.Kind]], n.Name)
		}
	}

	var items []diagnosis.ChecklistItem
	for _, command := range slices.Sorted(maps.Keys(names)) {
		items = append(items, diagnosis.ChecklistItem{
			What:  "the OpenZiti version of " + textutil.AndAtMost(names[command], maxNamedNodes, "more"),
			State: "missing", Label: "the logs do not show it", Command: command,
		})
	}
	return items
}

// check returns the item for a request, in the state that the input gives it.
func (q *checklistRequest) check(r *diagnosis.Result) diagnosis.ChecklistItem {
	item := diagnosis.ChecklistItem{What: q.What, State: "missing", Label: "not in the input", Command: q.Command}
	for _, s := range r.Sources {
		if q.Format != "" && s.Format == q.Format && s.Error == "" {
			item.State, item.Label = "present", "in evidence.json"
		}
	}
	for _, s := range r.Signatures {
		if containsAny(s.ID, q.Signatures) {
			item.State, item.Label = "present", s.Title
		}
	}
	return item
}

func containsAny(s string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(s, part) })
}

// ChecklistMarkdown writes a bundle's contents and checklist.
func ChecklistMarkdown(w io.Writer, m *diagnosis.Manifest) error {
	md := &markdownBuilder{}
	md.printf("# Bundle contents\n\n")
	md.printf("| File | Description |\n| --- | --- |\n")
	for _, f := range m.Files {
		what := "report"
		switch {
		case f.Name == "evidence.json":
			what = "the checked values of the configurations, certificates and lists"
		case f.Source != "" && m.Logs == "whole":
			what = fmt.Sprintf("log of %s, %d lines", escapeCell(sanitize(f.Node)), f.Lines)
		case f.Source != "":
			what = fmt.Sprintf("log of %s, %d of %d lines; omitted lines are blank to preserve line numbers",
				escapeCell(sanitize(f.Node)), f.Kept, f.Lines)
		}
		md.printf("| %s | %s |\n", escapeCell(sanitize(f.Name)), what)
	}
	for _, name := range m.LeftOut {
		md.printf("| %s | left out, apart from any recognized messages |\n", escapeCell(sanitize(name)))
	}

	md.printf("\nCheck the bundle with `zlog bundle verify`, and analyze it with `zlog diagnose`.\n\n")
	if m.Difference != "" {
		md.printf("Rely on the reports. The redacted logs give a different diagnosis: %s.\n\n",
			escapeMarkdown(m.Difference))
	}

	md.printf("# What support may ask for\n\n")
	for _, a := range m.Checklist {
		box := " "
		if a.State == "present" {
			box = "x"
		}
		md.printf("- [%s] **%s** (%s): %s\n\n", box, escapeMarkdown(sanitize(a.What)), a.State,
			escapeMarkdown(sanitize(a.Label)))
		if a.State != "present" && a.Command != "" {
			md.writeCodeBlock(a.Command, "  ", "sh")
		}
	}

	_, err := io.WriteString(w, md.b.String())
	return err
}
