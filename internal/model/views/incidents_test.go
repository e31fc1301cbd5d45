package views

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/logtest"
)

// networkHistory returns the history of the hour-long logs of a, b and ctrl. Each line is "NODE MINUTE KIND STATE PEER
// [ORIGIN]".
func networkHistory(log string, incidents ...Incident) *Views {
	entries := []string{"router-starting@a 0s", "router-starting@b 0s", "started@ctrl 0s id=ctrl"}
	for line := range strings.SplitSeq(log, ";") {
		f := append(strings.Fields(line), "")
		entry := fmt.Sprintf("dial-name@%s %s connection-type=%s state=%s remote=%s", f[0], f[1], f[2], f[3], f[4])
		if f[5] != "" {
			entry += " origin=" + f[5] + " instance=" + f[5] + f[4]
		}
		entries = append(entries, entry)
	}
	v := buildHistory(append(entries, "other@a 3600s", "other@b 3600s", "other@ctrl 3600s")...)
	return New(v.History, incidents)
}

// incidentAt returns an incident from minute 10 to minute 30, or to the end if it is ongoing.
func incidentAt(status diagnosis.Status, parts map[string]diagnosis.Involvement) []Incident {
	in := Incident{Finding: "fault", Parts: parts, Listed: true}
	in.Status, in.From.Time = status, time.Date(2026, 11, 22, 19, 10, 0, 0, time.UTC)
	if in.Last = in.From; status == diagnosis.Resolved {
		in.Until.Time = in.From.Add(20 * time.Minute)
	}
	return []Incident{in}
}

func describeLanes(v *Views) string {
	var out []string
	for _, l := range v.Lanes().Lanes {
		for _, k := range l.Links {
			text := fmt.Sprintf("%s>%s %s-%s %s", l.Node, k.Peer, k.From.Format("15:04"), k.To.Format("15:04"), k.Incident)
			if k.Unknown {
				text += "unknown"
			}
			out = append(out, strings.TrimSpace(text))
		}
	}
	return strings.Join(out, "; ")
}

func TestLoss_EndsWhenAnyLogShowsOrImpliesRecovery(t *testing.T) {
	type parts = map[string]diagnosis.Involvement
	const lost = "a 10 link down b"
	for _, test := range []struct {
		name, log    string
		incidents    []Incident
		state, lanes string // the state is that of a when the logs end
	}{
		{"own log", lost + "; a 20 link up b", nil, "link to b up since 19:20:00", "a>b 19:10-19:20"},
		{"routine reconnect", lost + "; a 10.5 link up b", nil, "link to b up since 19:10:30", ""},
		{"other end", lost + "; b 20 link up a", nil, "link to b up since 19:20:00, according to b", "a>b 19:10-19:20"},
		{"other end, earlier", lost + "; b 5 link up a", nil,
			"link to b unknown lost at 19:10:00, and no reconnect is logged", "a>b 19:10-19:10 unknown"},
		{"controller's report", lost + "; ctrl 20 reported-link up a b", nil,
			"link to b up since 19:20:00, according to ctrl", "a>b 19:10-19:20"},
		{"controller's own channel", "a 10 control-channel down ctrl; ctrl 20 router up a", nil,
			"control channel to ctrl up since 19:20:00, according to ctrl", "a>ctrl 19:10-19:20"},
		{"incident ended", lost, incidentAt(diagnosis.Resolved, parts{"a": diagnosis.Observer}),
			"link to b unknown lost at 19:10:00, and no reconnect is logged; the incident ended at 19:30:00",
			"a>b 19:10-19:30 fault"},
		{"incident ongoing", lost, incidentAt(diagnosis.Ongoing, parts{"a": diagnosis.Observer}),
			"link to b down since 19:10:00", "a>b 19:10-20:00 fault"},
		{"unrelated incident", lost, incidentAt(diagnosis.Ongoing, parts{"ctrl": diagnosis.AtFault}),
			"link to b unknown lost at 19:10:00, and no reconnect is logged", "a>b 19:10-19:10 unknown"},
		{"peer at fault", lost + "; b 10 link down a", incidentAt(diagnosis.Ongoing, parts{"b": diagnosis.AtFault}),
			"link to b down since 19:10:00", "b>a 19:10-20:00 fault"},
		{"peer at fault notices later", lost + "; b 25 link down a",
			incidentAt(diagnosis.Ongoing, parts{"b": diagnosis.AtFault}),
			"link to b down since 19:10:00", "b>a 19:10-20:00 fault"},
		{"peer at fault has no log", "a 10 link down c", incidentAt(diagnosis.Ongoing, parts{"c": diagnosis.AtFault}),
			"link to c down since 19:10:00", "c>a 19:10-20:00 fault"},
	} {
		t.Run(test.name, func(t *testing.T) {
			v := networkHistory(test.log, test.incidents...)
			links := v.StatesAt(v.End())[0].Links
			i := slices.IndexFunc(links, func(l diagnosis.Link) bool { return l.Kind != diagnosis.RaftPeer })
			if got := links[i].Describe() + " " + links[i].Why; got != test.state {
				t.Errorf("state is %q, want %q", got, test.state)
			}
			if got := describeLanes(v); got != test.lanes {
				t.Errorf("lanes are %q, want %q", got, test.lanes)
			}
		})
	}
}

func TestLoss_FollowerRegainsPeerWhenItRestarts(t *testing.T) {
	v := buildHistory(logtest.ConnectedPair("stopping@ctrl1 600s", "stopped@ctrl1 600s", "unreachable@ctrl2 601s peer=ctrl1 why=refused",
		"started@ctrl1 660s id=ctrl1", "peer-connected@ctrl1 7200s peer=ctrl2", "peer-connected@ctrl2 7200s peer=ctrl1")...)
	if got, want := describeLanes(v), "ctrl2>ctrl1 19:10-19:11"; got != want {
		t.Errorf("lanes are %q, want %q", got, want)
	}
	const event = "could not reach ctrl1 for 59s (connection refused)"
	if !slices.ContainsFunc(v.MomentsOf(""), func(m diagnosis.Moment) bool { return m.What == event }) {
		t.Errorf("no event %q in %+v", event, v.MomentsOf(""))
	}
	for second, want := range map[int]string{630: "no", 3600: "unknown", 7200: "yes"} {
		if l := v.StatesAt(v.Begin().Add(time.Duration(second) * time.Second))[1].Links[0]; l.Up != want {
			t.Errorf("after %d s: %+v, want %s", second, l, want)
		}
	}
}
