package judge

import "testing"

func TestRun_LastFailureOfRule(t *testing.T) {
	last := func(log string) string { return since(first(log).Occurrences[0].Last.Time) }
	check(t, []row{
		{"evidence prolongs an ongoing fault", last("full 10; handshake 15"), "15"},
		{"a connection that is lost again does not", last("full 10; lost 15"), "10"},
		{"not a conclusion of the history", last("down 10; shown 15"), "10"},
	})
}
