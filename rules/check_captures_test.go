package rules

import (
	"fmt"
	"strings"
	"testing"
)

func TestCheckCaptures_PackHasNoWarnings(t *testing.T) {
	for _, w := range loadPack(t).checkCaptures() {
		t.Errorf("%s\ncorrect the rule, or declare the capture in package effect or fact", w)
	}
}

func TestCaptureWarnings(t *testing.T) {
	const signature = "signatures:\n- {id: site-x, title: T, severity: info, when: [{msg: some text}],\n  %s}\n"
	diagnosis := func(summary, step string) string {
		return "diagnoses: [{id: site-y, title: T, summary: '" + summary + "', cause: C, kind: fault, " +
			"severity: error, remedy: [{do: Fix.}], when: [{confidence: certain, steps: [{as: x, " + step + "}]}]}]"
	}
	const unusedRack = `3:27: effect "dial" does not accept capture "rack", and no rule uses it; use address, at, …`
	tests := []struct {
		name, keys, more string
		want             []string // "…" ends a prefix
	}{
		{"accepted", "effect: dial, capture: {at: {text: client}, why: {text: server refused}, error: e}", "", nil},
		{"misspelled name and value", "effect: dial, capture: {wnet: {text: ok}, at: {text: cleint}}", "", []string{
			`3:27: effect "dial" does not accept capture "wnet", and no rule uses it; did you mean "went"?`,
			`3:56: capture "at" does not accept "cleint"; did you mean "client"?`}},
		{"list of fields", "effect: started, capture: [id, vresion]", "", []string{
			`3:34: effect "started" does not accept capture "vresion", and no rule uses it; did you mean "version"?`}},
		{"name of another effect", "effect: started, capture: [circuit]", "", []string{`3:30: effect "started" …`}},
		{"no close value", "effect: dial, capture: {went: {text: badly}}", "", []string{
			`3:40: capture "went" does not accept "badly"; use ok or failed`}},
		{"later alternative", "effect: dial, capture: {went: [w, {field: a, regex: b, text: faild}]}", "", []string{
			`3:64: capture "went" does not accept "faild"; did you mean "failed"?`}},
		{"two words for one", "effect: dial, capture: {went: {text: ok failed}}", "", []string{
			`3:40: capture "went" does not accept "ok failed"; …`}},
		{"reason without a stage", "effect: dial, capture: {why: {text: refused}}", "", []string{
			`3:39: capture "why" does not accept "refused"; use intercept, …`}},
		{"word in a list", "effect: dial-change, capture: {touches: {text: host mfa pth}}", "", []string{
			`3:50: capture "touches" does not accept "pth"; did you mean "path"?`}},
		{"shared capture", "effect: dial, capture: {went: {shared: site-went}}", "captures: {site-went: {text: okay}}",
			[]string{`3:42: capture "went" does not accept "okay"; did you mean "ok"?`}},
		{"no effect", "capture: {wnet: w, state: {text: odd}}", "", nil},
		{"connection without an effect", "capture: {connection-type: {text: link}, state: {text: dwon}, rack: r}", "",
			[]string{`3:58: capture "state" does not accept "dwon"; did you mean "down"?`}},

		{"unused name", "effect: dial, capture: [rack]", "", []string{unusedRack}},
		{"name only in prose", "effect: dial, capture: [rack], meaning: The rack failed.", "", []string{unusedRack}},
		{"placeholder", "effect: dial, capture: [rack], meaning: 'In {rack}.'", "", nil},
		{"guard", "effect: dial, capture: [rack], steps: [{do: Look., if: {known: [rack]}}]", "", nil},
		{"subject", "effect: dial, capture: [rack], retried: {subject: [rack]}", "", nil},
		{"placeholder of a diagnosis", "effect: dial, capture: [rack]", diagnosis("{x.rack}", "see: site-x"), nil},
		{"where", "effect: dial, capture: [rack]", diagnosis("S", "see: site-x, where: {rack: r1}"), nil},
		{"bind", "effect: dial, capture: [rack]", diagnosis("S", "see: site-x, bind: {rack: r}"), nil},
		{"dial fact", "effect: dial, capture: [rack]", diagnosis("{x.rack}", "see: 'fact:dial-fails'"), nil},
		{"diagnosis of another signature", "effect: dial, capture: [rack]", diagnosis("{x.rack}", "see: 'fact:other'"),
			[]string{unusedRack}},

		{"untested reason", "effect: dial, capture: {why: {text: server melted}}", "", []string{
			`3:39: capture "why" does not accept "melted"; …`}},
		{"tested reason", "effect: dial, capture: {why: {text: server melted}}",
			diagnosis("S", "see: 'fact:dial-fails', where: {why: 'refused|melted'}"), nil},
		{"tested word of a closed vocabulary", "effect: dial, capture: {went: {text: badly}}",
			diagnosis("S", "see: site-x, where: {went: badly}"), []string{`3:40: capture "went" …`}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			file := File{Name: "site.yaml", Text: fmt.Sprintf(signature, tt.keys) + tt.more}
			set, err := Load([]File{file}, []string{"other"})
			if err != nil {
				t.Fatal(err)
			}
			warnings := set.CaptureWarnings()
			if len(warnings) != len(tt.want) {
				t.Fatalf("got %d warnings, want %d:\n%s", len(warnings), len(tt.want), warnings.Error())
			}
			for i, w := range warnings {
				got := fmt.Sprintf("%d:%d: %s", w.Line, w.Col, w.Message)
				prefix, isPrefix := strings.CutSuffix(tt.want[i], "…")
				if !strings.HasPrefix(got, prefix) || !isPrefix && got != prefix {
					t.Errorf("got  %s\nwant %s", got, tt.want[i])
				}
			}
		})
	}
}

// A user who overrides a signature is warned of the captures in the override, and not of the inherited captures.
func TestCaptureWarnings_Override(t *testing.T) {
	base := File{Name: "base.yaml", Builtin: true,
		Text: strings.Replace(basePack, "{peer: peerId}", "{peer: peerId, rack: rack}", 1)}
	override := File{Name: "site.yaml", Text: "signatures: [{id: peer-lost, capture: {addrses: a}}]"}
	set, err := Load([]File{base, override}, nil)
	if err != nil {
		t.Fatal(err)
	}
	const want = `site.yaml:1:40: rule "peer-lost": effect "peer-disconnected" does not accept capture "addrses", ` +
		`and no rule uses it; did you mean "address"?`
	if got := set.CaptureWarnings().Error(); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
