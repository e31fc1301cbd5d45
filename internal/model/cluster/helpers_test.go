package cluster

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/record"
	"zlog/internal/model/cluster/clustertest"
)

// factNodes returns the node of each fact with the given name, separated by spaces.
func factNodes(s *History, name string) string {
	var out []string
	for _, f := range s.Facts {
		if f.Signature == "fact:"+name {
			out = append(out, f.Node)
		}
	}
	return strings.Join(out, " ")
}

// limitIDs returns the IDs of the limits, separated by spaces.
func limitIDs(us []diagnosis.Unassessed) string {
	var ids []string
	for _, u := range us {
		ids = append(ids, u.ID)
	}
	return strings.Join(ids, " ")
}

func newBuilder() *Builder { return NewBuilder(record.New(nil, record.BatchBudget)) }

func buildHistory(lines ...string) *History {
	b := newBuilder()
	clustertest.Add(b.Add, lines...)
	return b.Build()
}
