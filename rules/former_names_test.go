package rules

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
)

// bothSpellings uses every renamed key and value, written as «current|former».
const bothSpellings = `version: 1
«operations|attempts»:
  - {«name|attempt»: «establish a link|build a link», «failure|cannot»: cannot link, «success|works»: [up]}
  - {«name|attempt»: «maintain a link|keep a link», «depends-on|needs»: [«establish a link|build a link»]}
«retry-defaults|repeated»:
  «operations|attempts»: [«maintain a link|keep a link»]
  on-demand: [«establish a link|build a link»]
«line-values|told»: {«read-only-commands|looks»: [nc], «patterns|texts»: ['to (?P<host>\S+)']}
«installations|installed»:
  «targets|whose»: [{«component|of»: router, «run-on|machine»: the router}]
  «types|in»:
    - {id: jail, «pattern|texts»: /jail/, «run-on|machine»: in it, «excludes|others»: Windows, «unsupported|lacks»: sudo,
       «rewrites|calls»: [{«match|call»: ls, «replace|is»: jexec ls}]}
reasons:
  - {id: eof, «summary|because»: closed, «owner|whose»: target, «see-also|beside»: x,
     texts: [{text: EOF, «at-end|end»: true}]}
signatures:
  - {id: up, title: Up, severity: info, when: [{msg: link is up}]}
  - id: down
    «aliases|was»: [lost]
    title: Down
    severity: error
    «operation|attempt»: «establish a link|build a link»
    «symptom|vague»: true
    texts: [{text: link is down, «generic|weak»: true}]
    «harmless-note|normal»: During a restart.
    harmless: [{«recovers|works»: 1m}]
    «see-also|beside»: x
    «bug|defect»: {issue: a/b#1, «conclusive|sure»: false}
    samples: {match: [x], «no-match|other»: [y]}
    steps:
      - {do: Reset it., «run-on|machine»: a, «warning|danger»: b, «impact|takes»: «reset|empty»,
         if: {operation: «maintain a link|keep a link»}}
diagnoses:
  - {id: minor, title: x, kind: fault, severity: info, summary: x, cause: x,
     when: [{confidence: likely, steps: [{see: up}]}]}
  - id: outage
    title: x
    kind: fault
    severity: error
    summary: x
    cause: x
    «symptom|vague»: true
    «alternatives|rivals»: [{cause: a, «check|tell»: b}]
    «suppresses|hides»: [minor]
    «evidence|shows»: [down]
    «depends-on|needs»: [«establish a link|build a link»]
    «resolved-by|over»: [{see: up}]
    when: [{confidence: likely, «starts-at|begins»: first, steps: [{see: down, as: first}]}]
`

func TestLoad_FormerNamesMeanTheSame(t *testing.T) {
	choice := regexp.MustCompile(`«(.*?)\|(.*?)»`)
	compile := func(spelling string) []byte {
		set, err := Load([]File{{Name: "x.yaml", Text: choice.ReplaceAllString(bothSpellings, spelling)}}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return set.Compile("")
	}
	if !bytes.Equal(compile("$1"), compile("$2")) {
		t.Error("the former names load as different rules from the current ones")
	}
}

func TestFormerOperations_MapToBuiltinOperations(t *testing.T) {
	set := loadPack(t)
	for former, current := range formerOperations() {
		if set.Operation(current) == nil {
			t.Errorf("%q maps to %q, which the pack does not define", former, current)
		}
	}
}

func TestLoad_SuggestsOnlyCurrentKeys(t *testing.T) {
	_, err := Load([]File{{Name: "x.yaml", Text: "signatures: [{id: a, vagu: true, symtom: true}]"}}, nil)
	if err == nil || strings.Contains(err.Error(), `"vague"`) || !strings.Contains(err.Error(), `mean "symptom"`) {
		t.Errorf("got %v", err)
	}
}

func TestLoad_BuiltinCapturesInAnyOrder(t *testing.T) {
	set, err := Load([]File{
		{Name: "a.yaml", Builtin: true, Text: strings.Replace(basePack, "peerId}", "{shared: peer}}", 1)},
		{Name: "b.yaml", Builtin: true, Text: "captures: {peer: peerId}"},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := set.Signature("peer-lost").Capture[0].String(); got != "peer: peerId" {
		t.Errorf("capture = %q", got)
	}
}
