package link

import (
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

// links returns "ID[<ORIGIN] [explains=IDS]".
func links(c *finding.Linked) string {
	id := c.ID
	if c.Origin != nil {
		id += "<" + c.Origin.ID
	}
	return words(id, labeled("explains", c.Explains))
}

func related(s *scenario) any {
	all := s.linked
	for _, r := range relations {
		all = r.apply(all)
	}
	return list(all, links)
}

// The outcomes for two candidates, a and z.
const (
	apart     = "a; z"
	explained = "a explains=z; z<a"
	replaced  = "a"
)

func TestRelations_ClockSkew(t *testing.T) {
	skewedBy := func(offset string) func(*scenario) any {
		return func(s *scenario) any {
			cause, effect := s.linked[0], s.linked[1]
			fact := *cause.Lines[0]
			fact.Signature, fact.Captures = "fact:clock-skew", []event.Field{{Key: "offset", Value: offset}}
			cause.Subjects = []*solve.Subject{{Solutions: []*solve.Solution{{Evidence: []*event.Match{&fact}}}}}
			effect.Reason = s.Rules.InnermostReason(effect.Lines[0].Text)
			return related(s)
		}
	}
	check(t, skewedBy("4m"), []row{
		{"the issuer is ahead", "a - 10 c1> rule; z - 12 r1> too-early", explained},
		{"the validating node is ahead", "a - 10 r1> rule; z - 12 r1> too-early", apart},
		{"another error", "a - 10 c1> rule; z - 12 r1> eof", apart},
		{"before the skew was measured", "a - 60 c1> rule; z - 12 r1> too-early resolved", apart},
	})
	check(t, skewedBy("-4m"), []row{
		{"the validating node is behind", "a - 10 c1> rule; z - 12 c1> too-early", explained},
		{"the issuer is behind", "a - 10 c1> rule; z - 12 r1> too-early", apart},
	})
}

func TestRelations_Declared(t *testing.T) {
	check(t, related, []row{
		{"a rule replaces the symptom that it quotes", "a - 10 c1> rule evidence=z; z - 10 c1> symptom", replaced},
		{"not a symptom on another node", "a - 10 c1> rule evidence=z; z - 10 c1,c2> symptom", apart},
		{"not a signature that names a cause", "a - 10 c1> rule evidence=z; z - 10 c1>", apart},
		{"not a symptom that it does not quote", "a - 10 c1> rule; z - 10 c1> symptom", apart},

		{"a cause replaces a vague rule about its line", "a - 10 c1>; z - 10 c1> rule symptom quotes=a", replaced},
		{"a bug replaces any rule about its line", "a - 10 c1> bug; z - 10 c1> rule quotes=a", replaced},
		{"a rule that names a cause stays", "a - 10 c1>; z - 10 c1> rule quotes=a", apart},
		{"a rule about another line stays", "a - 10 c1> bug; z - 10 c1> rule symptom", apart},
		{"a conditional signature replaces nothing", "a - 10 c1> conditional; z - 10 c1> rule symptom quotes=a", apart},

		{"a rule explains another", "a - 10 c1> rule explains=z resolved; z - 10.5 c2> rule", explained},
		{"not after its repair", "a - 10 c1> rule explains=z resolved; z - 15 c2> rule", apart},
		{"not a distant occurrence", "a - 10 c1> rule explains=z resolved; z - 15 c2> rule; z - 30 c2>", apart},
		{"not in another cluster", "a - 10 c1> rule explains=z; z - 15 c2> rule elsewhere", apart},
		{"not a signature", "a - 10 c1> rule explains=z; z - 15 c2>", apart},
		{"a routine event explains", "a - 10 c1> rule explains=z transient; z - 15 c2> rule", explained},
		{"a brief retried failure does not", "a - 10 c1> rule explains=z transient repeats; z - 15 c2> rule", apart},
		{"the first of two causes is the origin", "a - 10 c1> rule explains=z; b - 10 c1> rule explains=z; z - 10 c1> rule",
			"a explains=z; b explains=z; z<a"},

		{"a rule includes another", "a - 10 c1> rule includes=z; z - 10 c2> rule", replaced},
		{"not at another time", "a - 50 c1> rule includes=z; z - 10 c2> rule", apart},
		{"a consequence includes nothing", "a - 10 c1> rule explains=b; b - 10 c1> rule includes=z; z - 10 c2> rule",
			"a explains=b; b<a; z"},

		{"a rule spans clusters", "a - 10 c1> rule evidence=z elsewhere; z - 20 c1>", explained},
		{"not an earlier line", "a - 10 c1> rule evidence=z elsewhere; z - 5 c1>", apart},
		{"not another node's line", "a - 10 c1> rule evidence=z elsewhere; z - 20 c2>", apart},

		{"a check explains a finding on its node", "a - ? c1> check explains=z elsewhere; z - 10 c1>", explained},
		{"a check explains a line about its subject", "a - ? c1>c1 check evidence=z; z - 10 r1>c1", explained},
		{"not a line about something else", "a - ? c1>c1 check evidence=z; z - 10 r1>c2", apart},
		{"not a resolved finding", "a - ? c1> check explains=z; z - 10 c1> resolved", apart},
		{"not an unlisted finding", "a - ? c1> check; z - 10 c1>", apart},
		{"two checks form no cycle", "z - ? c1> check explains=a; a - ? c1> check explains=z", "z<a; a explains=z"},
	})
}

func TestRelations_Inferred(t *testing.T) {
	const login = "a - 10,20 t1> op=login; "
	check(t, related, []row{
		{"a symptom while its dependency fails", login + "z - 15,20.5 t1> symptom needs=login", explained},
		{"a symptom before that", login + "z - 5,15 t1> symptom needs=login", apart},
		{"a symptom after that", login + "z - 15,25 t1> symptom needs=login", apart},
		{"a dependency on another node", login + "z - 15 t2> symptom needs=login", apart},
		{"another dependency", login + "z - 15 t1> symptom needs=sync", apart},

		{"a symptom always coincides", login + "z - 10,20 t1> symptom", explained},
		{"a symptom coincides only once", login + "z - 10,15 t1> symptom", apart},
		{"a symptom coincides on another node", login + "z - 10 t2> symptom", apart},
		{"the controller logs its side", "a - 10 c1> op=login program=controller; z - 10 t1> op=login symptom", explained},
		{"adjacent lines without timestamps", "a - ? t1>; z - ? t1> symptom", explained},
		{"a brief line of the cause counts", login + "a - 30 t1> supporting; z - 10,30 t1> symptom", explained},
		{"brief lines alone do not", login + "a - 30 t1> supporting; z - 30 t1> symptom", apart},
		{"two causes", login + "z - 10 t1>", apart},
		{"two symptoms", "a - 10 t1> symptom; z - 10 t1> symptom", apart},
		{"a bug is no symptom", login + "z - 10 t1> symptom bug", apart},
		{"each ended a command", "a - 10 t1> command; z - 10 t1> symptom command", apart},
		{"only the symptom ended a command", login + "z - 10 t1> symptom command", explained},
		{"a symptom has one cause", login + "b - 10 t1>; z - 10 t1> symptom", "a explains=z; b; z<a"},
		{"not through a distant symptom", login + "y - 15 t1> symptom needs=login; z - 17 t1> symptom", "a explains=y; y<a; z"},

		{"an unknown error during a problem", login + "z - 15 r1> unknown", replaced},
		{"an unknown error during a rule", "a - 10,20 t1> rule; z - 15 r1> unknown", replaced},
		{"an unknown error before it", login + "z - 5 r1> unknown", apart},
		{"an unknown error after it", login + "z - 25 r1> unknown", apart},
		{"an adjacent unknown error without a time", login + "z - ? t1> unknown", replaced},
		{"an unknown error without a time in another log", "a - ? t1>; z - ? r1> unknown", apart},
		{"a vague symptom accounts for nothing", "a - 10 t1> symptom; z - 10 r1> unknown", apart},
		{"a routine event accounts for nothing", "a - 10 t1> transient; z - 10 r1> unknown", apart},
		{"a conditional finding accounts for nothing", "a - 10 t1> conditional; z - 10 r1> unknown", apart},
		{"unless it explains another", "a - 10 t1> conditional; z - 10 t1> symptom; y - 10 r1> unknown", explained},

		{"an unknown error directly before a symptom", "a - 10 t1> unknown; z - 10 t1> symptom", explained},
		{"an unknown warning", "a - 10 t1> unknown warning; z - 10 t1> symptom", apart},
		{"an unknown error long before", "a - 5 t1> unknown; z - 10 t1> symptom", apart},
		{"consequences move to the new cause", "a - 10 t1> unknown; y - 10 t1> rule symptom explains=z; z - 15 t1> rule",
			"a explains=y,z; y<a; z<a"},
		{"routine events do not move", "a - 10 t1> unknown; y - 10 t1> rule symptom explains=z; z - 15 t1> rule transient",
			"a explains=y; y<a explains=z; z<y"},
	})
}

func TestIsVague(t *testing.T) {
	c := newScenario(t, "a - 10 t1> symptom").linked[0]
	for text, want := range map[string]bool{
		"startup failed":                true,
		"startup failed: error refused": false,
		`startup failed: {"error": {"message": "no such identity"}}`: false,
		"panic: (*logrus.Entry) 0xc000010000":                        true,
		"panic: index out of range":                                  false,
	} {
		if c.Lines[0].Text = text; isVague(c) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}

func TestRun_LogAccountsForStateCheck(t *testing.T) {
	const offline = "; z - ? r1> check symptom elsewhere"
	check(t, func(s *scenario) any { return s.report(links) }, []row{
		{"a current failure of the node", "a control 10 r1>" + offline, explained},
		{"a current rule", "a control 10 r1> rule" + offline, explained},
		{"a resolved failure", "a control 10 r1> resolved" + offline, apart},
		{"a routine event", "a control 10 r1> transient" + offline, apart},
		{"another node", "a control 10 r2>" + offline, apart},
		{"a backend", "a backend 10 r1>" + offline, apart},
		{"a check that names a cause", "a control 10 r1>; z - ? r1> check", apart},
	})
}

func TestClosesConnectionsOf(t *testing.T) {
	const closed = "; b link 10-15 r1> op=link closed"
	check(t, func(s *scenario) any {
		for _, c := range s.linked {
			c.Reason = s.Rules.InnermostReason(c.LastLine().Text)
		}
		return closesConnectionsOf(s.linked[0], s.linked[1])
	}, []row{
		{"the listener says why", "a link 10-15 r2> op=link" + closed, "true"},
		{"at other times", "a link 20-25 r2> op=link" + closed, "false"},
		{"in another operation", "a link 10-15 r2> op=login" + closed, "false"},
		{"on the same node", "a link 10-15 r1> op=link" + closed, "false"},
		{"it only sees a closed connection too", "a link 10-15 r2> op=link closed" + closed, "false"},
		{"it logs only a symptom", "a link 10-15 r2> op=link symptom" + closed, "false"},
		{"the dialer has an error of its own", "a link 10-15 r2> op=link; b link 10-15 r1> op=link gateway", "false"},
	})
}
