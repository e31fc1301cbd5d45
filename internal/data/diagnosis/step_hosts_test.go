package diagnosis

import "testing"

func TestForPeople_StepNamesLoggedHost(t *testing.T) {
	for _, x := range []struct{ host, installation, want string }{
		{"ip-10-0-0-1", "package", "ip-10-0-0-1 (ziti)"},
		{"ziti.example.com", "package", "ziti"},
		{"localhost", "package", "ziti"},
		{"", "package", "ziti"},
		{"3f2a9c1d", "docker", "ziti"},
	} {
		var st Step
		st.SetRunOn(RunOn{Place: "ziti"})
		r := &Result{
			Nodes: []Node{{
				Name: "ziti", ID: "ziti", Address: "tls:ziti.example.com:1280", Kind: Controller,
				Installation: x.installation, Sources: []string{"a.log"},
			}},
			Sources:   []Source{{Name: "a.log", Streams: []Stream{{Host: x.host, Kind: Controller}}}},
			Diagnoses: []Diagnosis{{Remediation: []Step{st}}},
		}

		if got := r.ForPeople().Diagnoses[0].Remediation[0].Machine; got != x.want {
			t.Errorf("host %q, %s: the step is run on %q, want %q", x.host, x.installation, got, x.want)
		}
		if got := r.Diagnoses[0].Remediation[0].Machine; got != "ziti" {
			t.Errorf("host %q: the original step was changed to %q", x.host, got)
		}
	}
}
