package plan

import "testing"

func TestAgentVersion(t *testing.T) {
	version := func(log, command, own string) string { return newDraft(log).adapter.agentVersion(command, own) }
	const agent, v2 = "ziti agent cluster list", "failed 0; failed@c2 1 version=v2.0.1"
	check(t, []row{
		{"another controller runs 2.x", version(v2, agent, ""), "2.0.0"},
		{"only a source path shows it", version("failed 0 | in ziti/v2", agent, ""), "2.0.0"},
		{"a third runs 1.x", version(v2+"; failed@c3 2 version=v1.6.8", agent, ""), ""},
		{"a tunneler has its own numbering", version("failed@t1 0 version=v2.0.1", agent, ""), ""},
		{"nothing shows a version", version("failed 0", agent, ""), ""},
		{"the target's version is known", version(v2, agent, "v2.0.1"), "v2.0.1"},
		{"another command", version(v2, "ls", ""), ""},
	})
}
