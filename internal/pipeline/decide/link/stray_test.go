package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Interruptions(t *testing.T) {
	const later, long = "; r9 logs 30", "; c1 logs 0"
	check(t, func(s *scenario) any {
		r := Run(s.judged)
		if brief := r.Interruptions; brief != nil {
			return words(list(r.Found, links), labeled("brief", brief.Signatures), brief.Longest().Minutes())
		}
		return list(r.Found, links)
	}, []row{
		{"another log shows the recovery", "a dial 10 t1>s1 op=dial provisional; t2 dials 12 s1", "brief=a 2"},
		{"a confirmed failure stays", "a dial 10 t1>s1 op=dial; t2 dials 12 s1", "a"},
		{"its own recovery has been judged", "a dial 10 t1>s1 op=dial provisional resolved", "a"},
		{"a laptop's last dial", "a dial 10,11 t1> op=dial provisional" + later, "brief=a 1"},
		{"a laptop's last vague line", "a dial 10 t1> symptom provisional" + later, "brief=a 0"},
		{"all logs end soon after", "a dial 10 t1> op=dial provisional; r9 logs 15", "a"},
		{"dials fail for minutes", "a dial 10-13 t1> op=dial provisional" + later, "a"},
		{"a router fails to accept a client", "a edge 10 r1> provisional" + later, "brief=a 0"},
		{"a client fails to reach a router", "a edge 10 t1> provisional" + later, "a"},
		{"a router fails to link", "a link 10 r1> provisional" + later, "a"},
		{"a controller rejects a login", "a api 10 c1> op=login provisional" + later, "brief=a 0"},
		{"a user's own login fails", "a api 10 t1> op=login provisional" + later, "a"},
		{"a mistyped password ends a long log", "a api 90-92 c1> op=login provisional" + long, "brief=a 2"},
		{"a stray during an unrelated incident", "a api 90 c1> op=login provisional; z backend 89-91 t1>b1" + long, "z brief=a 0"},
	})
}

func TestSplitIsolated(t *testing.T) {
	const long, login, dial = "; c1 logs 0", "a api 90 c1> op=login provisional", "a dial 90 c1> op=dial provisional"
	check(t, func(s *scenario) any {
		_, isolated := s.net.splitIsolated(s.failures())
		return list(isolated, func(f *finding.Failure) string { return f.Of.ID })
	}, []row{
		{"six logins", "a api 90-95 c1> op=login provisional" + long, "a"},
		{"seven logins", "a api 90-96 c1> op=login provisional" + long, ""},
		{"a short log", login, ""},
		{"a short log among long ones", login + "; r1 logs 0,90; r2 logs 0,90", "a"},
		{"a short log with an outage", "a dial 40 c1> op=dial provisional; z trust 10-20 c1>", "a"},
		{"incoming connections far apart", "a edge 80,90 r1> provisional; r1 logs 0", "a"},
		{"they outlast an outage", "a edge 80,90 r1> provisional; r1 logs 0; z edge 80 t1> resolved", "a"},
		{"a confirmed failure", "a api 90 c1> op=login retried" + long, ""},
		{"not a request", "a api 90 c1> provisional" + long, ""},
		{"an incoming connection", "a edge 90 r1> provisional; r1 logs 0", "a"},
		{"an error about the node itself", login + " memory" + long, ""},
		{"a schedule", login + " periodic" + long, ""},
		{"a pattern", login + " pattern=frequent" + long, ""},
		{"two dials", "a dial 87,90 c1> op=dial provisional" + long, "a"},
		{"dials far apart", "a dial 80,90 c1> op=dial provisional" + long, ""},
		{"a dial during an outage", dial + long + "; z link 10 r1> resolved=89", ""},
		{"a dial after an outage", dial + long + "; z link 10 r1> resolved=80", "a"},
		{"a login late in an outage", login + long + "; z link 10 r1> resolved=95", "a"},
		{"a login just before an outage", login + long + "; z link 95 r1>", ""},
		{"logins long before and during it", "a api 60,100 c1> op=login provisional; z link 95-105 r1>" + long, "a"},
		{"a login long before an outage", login + long + "; z link 120 r1>", "a"},
	})
}
