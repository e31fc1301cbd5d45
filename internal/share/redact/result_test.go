package redact

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// This test fills every string of a Result by reflection, so that it also covers fields that are added later. Fields
// that only zlog writes are skipped.
func TestResult_RedactsEveryString(t *testing.T) {
	const planted = "10.42.7.19 and zc1.acme.com"
	own := map[string]bool{"Schema": true, "Verdict": true, "ID": true, "Role": true, "Severity": true, "Confidence": true, "Format": true, "Wrapper": true,
		"State": true, "Term": true, "Why": true, "Signature": true, "Level": true, "Versions": true, "Explains": true, "ExplainedBy": true, "References": true,
		"Version": true, "LastState": true, "ClusterID": true, "Mode": true, "Class": true, "Kind": true, "Status": true, "Takes": true, "ShownAs": true, "Installation": true,
		"Fault": true, "Tool": true, "AssumesInstallation": true, "Number": true, "Next": true}
	var fill func(v reflect.Value, name string)
	fill = func(v reflect.Value, name string) {
		switch v.Kind() {
		case reflect.String:
			if !own[name] && v.Type() == reflect.TypeFor[string]() { // other string types are enumerations
				v.SetString(planted + " " + name)
			}
		case reflect.Struct:
			for i := range v.NumField() {
				if f := v.Type().Field(i); f.IsExported() {
					fill(v.Field(i), f.Name)
				}
			}
		case reflect.Slice:
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			fill(v.Index(0), name)
		}
	}
	res := &diagnosis.Result{}
	fill(reflect.ValueOf(res).Elem(), "")
	res.Redaction = nil
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.RewoundStream("a").Learn([]byte(planted))
	r.RedactResult(res)
	var look func(v any, path string)
	look = func(v any, path string) {
		switch v := v.(type) {
		case string:
			if strings.Contains(v, "10.42") || strings.Contains(v, "acme") {
				t.Errorf("%s: %s", path, v)
			}
		case []any:
			for _, x := range v {
				look(x, path)
			}
		case map[string]any:
			for k, x := range v {
				look(x, path+"."+k)
			}
		}
	}
	data, _ := json.Marshal(res)
	var doc any
	if err := json.Unmarshal(data, &doc); err != nil {
		t.Fatal(err)
	}
	look(doc, "")
}

func TestRedactFileName(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, want string }{
		{"ctrl1.log", "ctrl1.log"},
		{"ctrl1.log.2.gz", "ctrl1.log.2.gz"},
		{"logs/ctrl1.json-20261122.zst", "logs/ctrl1.json-20261122.zst"},
		{"10.42.7.19.log", "net-1.ip-1.log"},
		{"zc1.acme.com.log.1", "host-1.log.1"},
		{"/home/carolm/b.tgz/zc1.acme.com.log", "/home/user-1/b.tgz/host-1.log"},
		{"-", "-"},
	} {
		if got := r.RedactFileName(c.name); got != c.want {
			t.Errorf("%s became %s, want %s", c.name, got, c.want)
		}
	}
}

// A node that does not log its ID is named after its directory, and nodes with the same ID have it as a suffix.
func TestResult_StrictRedactsDirectoryNodeNames(t *testing.T) {
	r, err := New(Strict, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	res := &diagnosis.Result{
		Events:    []diagnosis.Moment{{Node: "ctrl2 (acme-berlin/ziti.log)", What: "leads (seen from acme-paris/ziti)"}},
		Nodes:     []diagnosis.Node{{Name: "acme-paris/ziti"}, {Name: "ctrl2 (acme-berlin/ziti.log)", ID: "ctrl2"}, {Name: diagnosis.ThisNode}},
		Diagnoses: []diagnosis.Diagnosis{{Nodes: []string{"acme-paris/ziti"}, Summary: "acme-paris/ziti stood still; this node did not"}},
	}
	r.RedactResult(res)
	text, err := json.Marshal(res)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(text), "acme") {
		t.Error(string(text))
	}
	if res.Nodes[2].Name != diagnosis.ThisNode || !strings.HasSuffix(res.Diagnoses[0].Summary, " stood still; this node did not") {
		t.Errorf("%q, %q", res.Nodes[2].Name, res.Diagnoses[0].Summary)
	}
}

// Flags and variables in a rule's command can look like secrets. Replacing them would break the command.
func TestRedactKnown_PreservesRuleCommands(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.RewoundStream("a").Learn([]byte(`{"level":"info","identity":"okonkwo","msg":"failed to authenticate"}`))
	for _, c := range []string{
		`systemctl show ziti-controller -p User -p AmbientCapabilities`,
		`ziti router enroll config.yml --jwt "${TOKEN:?the path of router.jwt}"`,
		`ziti edge update identity 3waMmq7w7 -P "${POLICY:?the name of the policy}"`,
		`sudo journalctl -u "${THE_SERVICE:?the service}" -n 50`,
	} {
		if got := r.RedactKnown(c); got != c {
			t.Errorf("%s is now %s", c, got)
		}
	}
	if got := r.RedactKnown("ziti edge list identities 'name=\"okonkwo\"'"); strings.Contains(got, "okonkwo") {
		t.Errorf("a name leaked: %s", got)
	}
}

// Shell quoting splits a name with an apostrophe into several pieces.
func TestRedactCommand_NameWithApostrophe(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.RewoundStream("x").Learn([]byte(`{"level":"info","msg":"x","identityName":"Petra's laptop","time":"2026-11-22T19:32:09.475Z"}`))
	for command, want := range map[string]string{
		`ziti edge policy-advisor identities 'Petra'\''s laptop' -q`:    `ziti edge policy-advisor identities 'identity-1' -q`,
		`ziti edge list identities 'name="Petra'\''s laptop"'`:          `ziti edge list identities 'name="identity-1"'`,
		`ziti edge list identities "Petra's laptop"; echo 'it'\''s ok'`: `ziti edge list identities "identity-1"; echo 'it'\''s ok'`,
	} {
		if got := r.redactCommand(command); got != want {
			t.Errorf("%s\nwant %s", got, want)
		}
	}
}

func TestResult_TitleAndCauseMayQuoteLogText(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.RewoundStream("a").Learn([]byte(`{"level":"error","msg":"cannot reach the quokkaworks tenant"}`))
	const quote = `Grafana shows "cannot reach the quokkaworks tenant: token=9d1c44e07ab2 for zephyrco…".`
	res := &diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{{Title: quote, Cause: quote, Summary: quote}}}
	r.RedactResult(res)
	const want = `Grafana shows "cannot reach the word-1 tenant: token=secret-1 for word-2…".`
	if d := res.Diagnoses[0]; d.Title != want || d.Cause != want || d.Summary != want {
		t.Errorf("got title %q, cause %q and summary %q, want %q", d.Title, d.Cause, d.Summary, want)
	}
}

func TestAssignRoles(t *testing.T) {
	r, err := New(Strict, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	if err := r.LoadMap([]Entry{{Token: "host-4", Class: Host, Value: "nb-old"}}); err != nil {
		t.Fatal(err)
	}
	res := &diagnosis.Result{Nodes: []diagnosis.Node{
		{Name: "er-west", Kind: diagnosis.Router}, {Name: "router-1", Kind: diagnosis.Router},
		{Name: "nb-ines", Kind: diagnosis.Client}, {Name: "nb-old", Kind: diagnosis.Client},
		{Name: "zc1", Kind: diagnosis.Controller}, {Name: "srv-erp", Kind: diagnosis.Tunneler},
	}}
	r.DeclareNodes(res, "")
	r.RewoundStream("a").Learn([]byte(`{"level":"info","msg":"connected","hostname":"nb-ines"}`))
	r.RedactResult(res)
	for i, want := range []string{"router-2", "router-1", "identity-1", "host-4", "controller-1", "identity-2"} {
		if got := res.Nodes[i].Name; got != want {
			t.Errorf("node %d is %s, want %s", i, got, want)
		}
	}
}

func TestAliases_EveryClientIsAnIdentity(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	res := &diagnosis.Result{
		Nodes:     []diagnosis.Node{{Name: "nb-ines", Kind: diagnosis.Tunneler}, {Name: "monitor", Kind: diagnosis.Tunneler}},
		Diagnoses: []diagnosis.Diagnosis{{Impact: &diagnosis.Impact{Clients: []string{"nb-olga"}}}},
	}
	r.DeclareNodes(res, "")
	r.DeclareAffected(res)
	got := r.RedactText("nb-olga, nb-ines") + " " + r.RedactText("ziti-sdk-c[0]@nb-uwe")
	if want := "identity-3, identity-2 ziti-sdk-c[0]@identity-4"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := r.RedactFileName("monitor.log"); got != "identity-1.log" {
		t.Errorf("the log of a client that is named by a word became %s", got)
	}
}

func TestDropRepeatedKinds(t *testing.T) {
	for text, want := range map[string]string{
		"Service service-1 has no terminators":             "service-1 has no terminators",
		"Dials to services service-1 and service-2 fail.":  "Dials to service-1 and service-2 fail.",
		"The router router-12 lost service service-3":      "router-12 lost service-3",
		`It logged "service service-1 has no terminators"`: `It logged "service service-1 has no terminators"`,
		"Dials to service service-desk fail.":              "Dials to service service-desk fail.",
	} {
		if got := dropRepeatedKinds(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
