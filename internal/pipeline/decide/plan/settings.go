package plan

import (
	"regexp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// fillPaths completes the commands with the paths in the configuration of the node on which each is run.
func (in *Collected) fillPaths() {
	for i := range in.Result.Diagnoses {
		d := &in.Result.Diagnoses[i]
		for k := range d.Remediation {
			if node := in.configuredNode(d, &d.Remediation[k]); node != nil {
				d.Remediation[k].Command = fillSettings(d.Remediation[k].Command, node.Paths())
			}
		}
	}
}

// configuredNode returns the one node on which a step is run, if its configuration was provided.
func (in *Collected) configuredNode(d *diagnosis.Diagnosis, st *diagnosis.Step) *evidence.Node {
	name := st.RunOn.Place
	hasOneNode := len(d.Nodes) == 1 && len(in.Result.Nodes) <= 1
	if hasOneNode && st.Machine == "" {
		name = d.Nodes[0]
	}

	i := slices.IndexFunc(in.Evidence.Nodes, func(n *evidence.Node) bool { return n.Name == name })
	if i >= 0 && name != "" {
		return in.Evidence.Nodes[i]
	}
	return nil
}

var (
	// settingVariable matches a required variable that stands for a setting: ${CERT:?the identity.cert path}.
	settingVariable = textutil.LazyRegexp(`\$\{([A-Z_]+):\?the ([\w.]+) path\}`)
	// plainPath matches an absolute path that is not special to a shell.
	plainPath = textutil.LazyRegexp(`^/[\w@./+-]+$`)
)

// fillSettings replaces the variables that stand for settings by their values, where those are absolute paths. A
// relative one depends on the working directory of the process.
func fillSettings(command string, paths map[string]string) string {
	for _, m := range settingVariable().FindAllStringSubmatch(command, -1) {
		if path := paths[m[2]]; plainPath().MatchString(path) {
			uses := regexp.MustCompile(`\$\{` + m[1] + `(?::\?[^}]*)?\}|\$` + m[1] + `\b`)
			command = uses.ReplaceAllLiteralString(command, path)
		}
	}
	return command
}
