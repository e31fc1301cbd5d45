package redact

import (
	"strings"
	"testing"
)

func TestLoad_ReportsAllErrors(t *testing.T) {
	_, err := Load("own.yaml", []byte("version: 1\npatterns:\n  - {class: X1, regex: '('}\n  - {class: ok, regex: 'a*'}\n  - {class: ok, regex: a, mode: loud}\n"))
	for _, want := range []string{`class "X1"`, "missing closing )", "matches the empty string", `"loud"`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("missing %q in error %v", want, err)
		}
	}
	if _, err := Load("own.yaml", []byte("patern: []\n")); err == nil {
		t.Error("Load accepted an unknown key")
	}
}

func TestConfig_PatternsKeysAndAllowList(t *testing.T) {
	c, err := Load("own.yaml", []byte("patterns:\n  - {class: customer, regex: 'cust-(\\d{6})'}\nkeys:\n  secret: [vaultPhrase]\n  host: [siteName]\nallow:\n  values: [10.9.8.7]\n  hosts: [acme.org]\n"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Standard, mustLoadStatements(t), c)
	if err != nil {
		t.Fatal(err)
	}
	got := r.RedactText(`{"msg":"cust-123456 at 10.9.8.7 via docs.acme.org","vaultPhrase":"open","siteName":"plant9"} cust-123456`)
	want := `{"msg":"cust-customer-1 at 10.9.8.7 via docs.acme.org","vaultPhrase":"secret-1","siteName":"host-1"} cust-customer-1`
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestConfig_NameMayBeADictionaryWord(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t), &Config{Names: []string{"battery"}})
	if err != nil {
		t.Fatal(err)
	}
	if !r.isCommonWord("battery") {
		t.Fatal("the name is not in the dictionary")
	}

	if got, want := r.RedactText("moved battery today"), "moved name-1 today"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestConfig_NameIsRemovedOrGetsAWarning(t *testing.T) {
	tests := []struct {
		mode          Mode
		name, warning string
	}{
		{Standard, "quorvex", ""},
		{Standard, "battery", ""},
		{Standard, "gateway", "free text"},
		{Standard, "Gateway", "capitalization"},
		{Standard, "k7", "free text"},
		{Standard, "localhost", "allowed"},
		{Secrets, "quorvex", "level secrets"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			r, err := New(test.mode, mustLoadStatements(t), &Config{Names: []string{test.name}})
			if err != nil {
				t.Fatal(err)
			}
			r.KeepNodeNames(test.name)

			warnings := strings.Join(r.Warnings(), "\n")
			text := "moved " + strings.ToLower(test.name) + " today"
			isKept := r.RedactText(text) == text

			if isKept != (test.warning != "") || isKept != (warnings != "") || !strings.Contains(warnings, test.warning) {
				t.Errorf("kept: %v, warnings: %q", isKept, warnings)
			}
		})
	}
}

func TestAliases_ConsistentAcrossLines(t *testing.T) {
	out := redactLines(t, Standard, []string{
		`{"address":"tls:10.1.2.3:6262","identityName":"Bob's Laptop"}`,
		`dial ::ffff:10.1.2.3 for bob's laptop, next 10.1.2.4, far 10.9.9.9`,
	})
	want := []string{
		`{"address":"tls:net-1.ip-1:6262","identityName":"identity-1"}`,
		`dial net-1.ip-1 for identity-1, next net-1.ip-2, far net-2.ip-3`,
	}
	for i := range want {
		if out[i] != want[i] {
			t.Errorf("got  %s\nwant %s", out[i], want[i])
		}
	}
}

func TestAliases_PaddedNumberIsARealName(t *testing.T) {
	r := &Redactor{classes: map[Class]bool{Router: true}}
	if !r.isAlias("router-1") || r.isAlias("router-01") {
		t.Errorf("router-1: %v, router-01: %v", r.isAlias("router-1"), r.isAlias("router-01"))
	}
}

func TestConfig_PatternThatMatchesSomeCounters(t *testing.T) {
	c, err := Load("own.yaml", []byte(`patterns: [{class: customer, regex: 'txId\W+(98\d{4})'}]`))
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Standard, c)
	if err != nil {
		t.Fatal(err)
	}
	stream := r.RewoundStream("a")
	for _, id := range []string{"111111", "222222", "333333", "987654"} {
		stream.Learn([]byte(`{"level":"info","msg":"apply log \"txId\":` + id + ` done"}`))
	}
	if got := r.RedactText("got 987654 here"); got != "got customer-1 here" {
		t.Errorf("got %s", got)
	}
}

func TestConfig_BuiltinPatternsLeaveLearningCached(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.current = r.RewoundStream("a")
	for _, index := range []string{"7", "8"} {
		r.appendCachedLine(nil, &batchLine{}, `{"level":"info","msg":"apply log","index":`+index+`}`)
	}
	if len(r.lineCache) != 1 {
		t.Error("the line bypassed the cache")
	}
}
