package plan

import "zlog/internal/base/textutil"

// addLookups has the first step that lacks the name of an identity, a router or a member say how to find it.
func (d *draft) addLookups() {
	said := map[string]bool{"": true}
	for i := range d.Remediation {
		st := &d.Remediation[i]
		if st.Command != "" && !said[st.Lookup] {
			said[st.Lookup] = true
			st.Do = textutil.AppendSentence(st.Do, st.Lookup)
		}
		st.Lookup = ""
	}
}
