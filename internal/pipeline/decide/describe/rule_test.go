package describe

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
)

func TestOtherNodes(t *testing.T) {
	named := func(log, rule string, options ...option) string {
		own := func(c *finding.Linked) { c.Incident.Lead().Own, c.Place = true, c.Nodes }
		d := One(linked(log, append(list(asRule(rule), incident(), own), options...)...), nil)
		return show(d.Advice.RepeatOn, mentioned(d.Headline))
	}
	const two = "failed 0; failed@c2 1;"
	check(t, []row{
		{"two nodes have the fault", named(two, "exited"), "[c2] c1 c2"},
		{"one has recovered", named(two+"up@c2 2", "exited"), "[] c1"},
		{"only one is at fault", named(two, "exited", func(c *finding.Linked) { c.Place = list("c1") }), "[] c1"},
		{"both logs are one controller's", named("failed 0 id=a; failed@c2 1 id=a", "exited"), "[] c1"},
		{"they only witness it", named(two, "exited", func(c *finding.Linked) { c.Incident.Lead().Own = false }), "[] c1"},
		{"it is over", named(two, "exited", resolved), "[] c1 c2"},
		{"the repair is not for one node", named(two, "quorum"), "[]"},
	})
}

func TestFindings_NamelessNode(t *testing.T) {
	// The count is followed by the zero time.
	keepsExiting := func(c *finding.Linked) {
		c.Process.Line, c.Loop = &event.Match{Node: "c1"}, &process.CrashLoop{Count: 4, IsSlow: true}
	}
	check(t, []row{
		{"a headline gives its kind", described("failed 0", asRule("exited")).Headline, "Controller exited"},
		{"a summary does not name its file", mentioned(described("failed 0", asRule("counted")).Summary), "1"},
		{"nor does a count of its exits", mentioned(described("failed 0", asRule("exited"), incident(), keepsExiting).Summary), "4 0001 01 00"},
		{"a logged name is used", mentioned(described("failed 0 id=c1", asRule("exited"), incident(), keepsExiting).Summary), "c1 4 0001 01 00"},
	})
}

func TestPlaceholderValues_Dials(t *testing.T) {
	const backend = "failed 0; dial@t2 0 9 1 at=host went=failed why=server~refused service=s1 server=b1:80"
	server := func(log string, isApart bool) string {
		c := linked(log, inNetwork(log), asRule("dials"), incident())
		if c.Best.Evidence = c.Scope.Dials.Facts; isApart {
			c.Scope = c.Scope.Part("s1", func(*event.Match) bool { return true })
		}
		return mentioned(placeholderValues(c)("backend-server"))
	}
	client := func(dialers ...string) string {
		const log = "failed@t1 0; dial-name@t1 0 self=client client=t1 own-identity=t1;" +
			"failed@t2 0; dial-name@t2 0 own-identity=anna; failed@t3 0"
		c := linked(log, inNetwork(log), asRule("dials"), incident())
		c.Incident.Dialers = entities(dialers...)
		return placeholderValues(c)("dial.client")
	}
	check(t, []row{
		{"one of several outages names its server", server(backend, true), "b1:80"},
		{"the only outage need not", server(backend, false), ""},
		{"the dials reach no server", server("failed 0; dial@t1 0 9 1 at=client went=failed why=host~nobody-hosts service=s1", true), ""},
		{"the only client logs its identity", client("t1") + " " + client("t2"), "t1 anna"},
		{"its name may be that of a file", client("t3"), ""},
		{"one of two clients", client("t1", "t2"), ""},
	})
}

func TestFindings_UnderlyingError(t *testing.T) {
	cutOff := func(text string) string { return stepsOf("failed@r1 0 peer=c1 | "+text, fault("cut-off", "c1")) }
	confidence := func(of diagnosis.Confidence) diagnosis.Confidence {
		return described("failed 0", fault("gone", "c1"), func(c *finding.Linked) { c.Confidence = of }).Confidence
	}
	check(t, []row{
		{"a host's error explains failed dials", stepsOf("failed 0 at=host error=has~expired", asRule("dials"), incident()), "Renew."},
		{"a client's does not", stepsOf("failed 0 at=client error=has~expired", asRule("dials"), incident()), ""},
		{"a fault defers to an error that it lists", cutOff("has expired"), "Renew."},
		{"but to no other", cutOff("connection refused"), "Connect."},
		{"an inferred fault is only likely", confidence(diagnosis.Certain), diagnosis.Likely},
		{"and no surer than its lines", confidence(diagnosis.Possible), diagnosis.Possible},
	})
}
