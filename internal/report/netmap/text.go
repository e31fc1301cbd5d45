package netmap

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// maxListedNames is how many names a sentence about a map lists before it counts the rest.
const maxListedNames = 12

// connectionNames has the label of each kind of connection on a line, and its name in a sentence.
var connectionNames = map[diagnosis.ConnectionKind]struct{ short, long string }{
	diagnosis.RaftConnection:    {"Raft", "Raft connection"},
	diagnosis.ControlConnection: {"control", "Control channel"},
	diagnosis.APIConnection:     {"API", "API requests"},
	diagnosis.LinkConnection:    {"link", "Link"},
	diagnosis.EdgeConnection:    {"edge", "Edge connection"},
	diagnosis.HostingConnection: {"hosts", "Hosting"},
	diagnosis.DialConnection:    {"dial", "Dials"},
	diagnosis.BackendConnection: {"connect", "Backend connection"},
}

// listElements names the elements for which keep is true, with their roles: "routers er1 and er2; service wiki".
func listElements(m *diagnosis.IncidentMap, keep func(diagnosis.MapElement) bool) string {
	var parts []string
	for _, role := range diagnosis.MapRoles {
		var names []string
		for _, e := range m.Elements {
			if e.Role == role && keep(e) {
				names = append(names, e.Name)
			}
		}
		if len(names) > 0 {
			parts = append(parts, roleNoun(role, len(names))+" "+textutil.AndAtMost(names, maxListedNames, "more"))
		}
	}
	return strings.Join(parts, "; ")
}

func inState(state diagnosis.MapState) func(diagnosis.MapElement) bool {
	return func(e diagnosis.MapElement) bool { return e.State == state }
}

// describeMap returns everything that a map shows, as sentences.
func describeMap(m *diagnosis.IncidentMap) []string {
	var sentences, others []string
	add := func(label, list string) {
		if list != "" {
			sentences = append(sentences, label+": "+list+".")
		}
	}

	add("Location of the fault", listElements(m, inState(diagnosis.MapFailed)))
	add("Affected", listElements(m, inState(diagnosis.MapAffected)))
	add("Related", listElements(m, inState(diagnosis.MapRelated)))
	add("Without a log", listElements(m, func(e diagnosis.MapElement) bool { return e.Role.IsNode() && !e.Logged }))

	for _, o := range m.Others {
		others = append(others, textutil.Thousands(o.Count)+" "+roleNoun(o.Role, o.Count))
	}
	add("No errors attributed to this incident", textutil.And(others))

	for _, state := range []diagnosis.MapState{diagnosis.MapFailed, diagnosis.MapWorking, diagnosis.MapRelated} {
		sentences = append(sentences, describeConnections(m, state)...)
	}
	return sentences
}

// describeConnections returns a sentence for each set of elements that have the same connections in a state.
func describeConnections(m *diagnosis.IncidentMap, state diagnosis.MapState) []string {
	type fan struct {
		kind     diagnosis.ConnectionKind
		error    string
		from, to []string
	}

	var fans, merged []fan
	for _, c := range m.Connections {
		from, to := m.Elements[c.From].Name, m.Elements[c.To].Name
		i := slices.IndexFunc(fans,
			func(f fan) bool { return f.kind == c.Kind && f.error == c.Error && f.from[0] == from })
		if c.State == state && i < 0 {
			fans = append(fans, fan{c.Kind, c.Error, []string{from}, []string{to}})
		} else if c.State == state {
			fans[i].to = append(fans[i].to, to)
		}
	}

	for _, f := range fans {
		if i := slices.IndexFunc(merged, func(o fan) bool {
			return o.kind == f.kind && o.error == f.error && slices.Equal(o.to, f.to)
		}); i >= 0 {
			merged[i].from = append(merged[i].from, f.from[0])
		} else {
			merged = append(merged, f)
		}
	}

	var sentences []string
	for _, f := range merged {
		s := connectionNames[f.kind].long + ", " + textutil.AndAtMost(f.from, maxListedNames, "more") + " to " +
			textutil.AndAtMost(f.to, maxListedNames, "more") +
			map[diagnosis.MapState]string{diagnosis.MapFailed: ": failed", diagnosis.MapWorking: ": worked"}[state]
		if f.error != "" {
			s += " (" + f.error + ")"
		}
		sentences = append(sentences, s+".")
	}
	return sentences
}
