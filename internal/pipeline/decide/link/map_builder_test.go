package link

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

// In a partition, the map marks the connections of a member as failed, and not the member.
func TestMapBuilder_IsCutOff(t *testing.T) {
	check(t, func(s *scenario) any {
		m, edge := newMapBuilder(s.Inventory, ""), s.failures()[0].Edges[0]
		m.connect(s.entity("c3"), s.entity("c4"), diagnosis.MapWorking)
		m.fail(edge.Observer, edge.Target, nil, 1)
		return m.isCutOff(s.entity("c3"))
	}, []row{
		{"its own dials fail", "a raft 10 c3>c1", "true"},
		{"the dials to it fail", "a raft 10 c1>c3", "true"},
		{"only other connections fail", "a raft 10 c1>c2", "false"},
	})
}
