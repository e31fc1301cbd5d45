package analysis

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// FillCollectedValues completes the commands in the result with the names and paths in evidence files and in pasted
// commands. Redaction knows only the names in the logs, so it must not be called for a result that will be shared.
func (o *Outcome) FillCollectedValues() {
	o.fillFromCommands()
	o.fillPodNames()
	for i := range o.Result.Diagnoses {
		d := &o.Result.Diagnoses[i]
		for k := range d.Remediation {
			if node := o.configuredNode(d, &d.Remediation[k]); node != nil {
				d.Remediation[k].Command = fillSettings(d.Remediation[k].Command, node.Paths())
			}
		}
	}
}

// configuredNode returns the one node on which a step is run, if its configuration was provided.
func (o *Outcome) configuredNode(d *diagnosis.Diagnosis, st *diagnosis.Step) *evidence.Node {
	name, _, _ := strings.Cut(st.Machine, ", ")
	if len(d.Nodes) == 1 && len(o.Result.Nodes) <= 1 {
		name = cmp.Or(name, d.Nodes[0])
	}
	i := slices.IndexFunc(o.Evidence.Nodes, func(n *evidence.Node) bool { return n.Name == name })
	if i >= 0 && name != "" {
		return o.Evidence.Nodes[i]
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
