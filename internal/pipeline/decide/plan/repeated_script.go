package plan

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// minRepeatedLines is the length from which a script is easier to look up in an earlier step than to read again.
const minRepeatedLines = 8

// referToRepeatedScripts replaces a long script with a reference to the step that already has it. Parts are left alone,
// because a view may collapse them.
func (d *draft) referToRepeatedScripts() {
	positions := diagnosis.Positions(d.Remediation)
	for i := range d.Remediation {
		st := &d.Remediation[i]
		if st.Level > 0 || strings.Count(st.Command, "\n")+1 < minRepeatedLines {
			continue
		}

		first := slices.IndexFunc(d.Remediation[:i], func(earlier diagnosis.Step) bool {
			return earlier.Level == 0 && earlier.Command == st.Command && earlier.Write == st.Write
		})
		if first >= 0 {
			st.Do = textutil.AppendSentence(st.Do, "Use the command in step "+positions[first].Label()+".")
			st.Command = ""
		}
	}
}
