package rules

import (
	"fmt"
	"testing"
)

func TestCaptureWarnings_Facts(t *testing.T) {
	const file = `
signatures:
- {id: site-x, title: T, severity: info, when: [{msg: some text}], capture: [rack, over]}
diagnoses:
- {id: site-y, title: T, summary: '%s', cause: C, kind: fault, severity: error,
   when: [{confidence: certain, steps: [{see: 'fact:member-away', as: away}, {%s}]}]}`
	const away = "see: 'fact:member-away', "
	const membr = `fact:member-away does not capture "membr"; did you mean "member"?`

	tests := []struct{ name, summary, step, want string }{
		{"declared", "{away.member.id} {away.count}", away + "where: {over: 'no', state: '!down|stopped'}", ""},
		{"no constant", "S", away + "where: {over: $away.over, state: ~stop, suffrage: ''}", ""},
		{"placeholder", "{away.membr}", "see: site-x", "{away.membr}: " + membr},
		{"with a fallback", "{away.membr|a member}", "see: site-x", "{away.membr}: " + membr},
		{"left to the reader", "{away.rack|its rack}", "see: site-x", ""},
		{"where", "S", away + "where: {membr: a}", "where: " + membr},
		{"bind", "S", away + "bind: {membr: a}", "bind: " + membr},
		{"earlier match", "S", "see: site-x, where: {rack: $away.membr}", "where: " + membr},
		{"own match", "S", away + "where: {id: $self.membr}", "where: " + membr},
		{"word", "S", away + "where: {over: 'no|false'}", `where: capture "over" is never "false"; use yes or no`},
		{"reason", "S", "absent: 'fact:dial-fails', where: {why: '!no-pth'}",
			`where: capture "why" is never "no-pth"; did you mean "no-path"?`},
		{"no captures", "S", "see: 'fact:stayed-up', where: {id: a}",
			`where: fact:stayed-up does not capture "id"; it has no captures`},
		{"beside a signature", "S", "see: ['fact:member-away', site-x], where: {rack: a, over: b}", ""},
		{"evidence check", "S", "see: 'fact:some-check', where: {rack: a}", ""},
	}

	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			text := fmt.Sprintf(file, tt.summary, tt.step)
			set, err := Load([]File{{Name: "site.yaml", Text: text}}, []string{"some-check"})
			if err != nil {
				t.Fatal(err)
			}

			got := ""
			for _, w := range set.CaptureWarnings() {
				got += w.Message
			}
			if got != tt.want {
				t.Errorf("got  %s\nwant %s", got, tt.want)
			}
		})
	}
}
