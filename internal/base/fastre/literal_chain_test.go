package fastre

import (
	"regexp"
	"slices"
	"testing"

	"zlog/internal/base/fuzzseed"
)

// chainPatterns are simple enough for a literalChain.
var chainPatterns = []string{
	`unable to dial tls:.*(i/o timeout|deadline exceeded)`, `a.*b.*c`, `.*a.*`, `abc`, `(ab|ba).*(?:a|bb|ccc)`, `a.*(b(?:c)|d)`, `(été|über).*x`,
	`ziti/(v2/)?router/`, `a(b(?:c|de)?|f)g.*h`, `(t(?:ls|cp)|wss?):`, `a.*(bc|)`,
}

// prefilteredPatterns need package regexp, but require literals that rule out most texts.
var prefilteredPatterns = []string{
	`dial \w+ \S+: (connect: )?i/o timeout|connection timed out`, `(?:write|create|open) (\S+): no space`, `^\{\w+ (\S+) \S+\}$`, `((?:tls|tcp|ws|wss):[^\s}]+)`, `(ab+c)+\nd`, `a(?s:.)*b`,
	`\w (?:tcp \S+|timed\s+out|to .*:)`, `(?i)x509: |\bTLS: [a-z]`, `(?i:wintun)|ZitiUpdate\w`, `(?i)ſoc\x{212a}et`,
}

// notChains are left to package regexp.
var notChains = []string{`^a.*b`, `a.*b$`, `a.+b`, `a(b|c)`, `(?i)a.*b`, `(?s)a.*b`, `a.*\w`, `a\nb`, `a.*(b|c|)`, `.*`, ``, `a.*?[bc]`, `a.*(ab|ac)`}

func TestNewExpr_UsesChainForSimplePatterns(t *testing.T) {
	for _, p := range chainPatterns {
		if x, err := Parse(p); err != nil || x.chain == nil {
			t.Errorf("%s: got no chain (error %v)", p, err)
		}
	}
	for _, p := range notChains {
		if x, err := Parse(p); err != nil || x.chain != nil {
			t.Errorf("%s: got a chain or an error (%v), want neither", p, err)
		}
	}
}

func TestExpr_RequiredLiteralsRejectText(t *testing.T) {
	for _, p := range prefilteredPatterns {
		if x, err := Parse(p); err != nil || x.chain != nil || x.mayMatch("dial a: connection refused") {
			t.Errorf("%s: %+v %v", p, x, err)
		}
	}
}

func FuzzExpr_AgreesWithRegexp(f *testing.F) {
	for i, text := range []string{
		"unable to dial tls:a: i/o timeout", "unable to dial tls:a:\ndeadline exceeded", "abc", "cba\nab\nc", "ab\xffb", "abba", "aab bc", "a\nabd", "\xc3\xc3\xa9 x", "", "ziti/router/ ziti/v2/router/", "abdegh",
		"dial tcp a: connect: i/o timeout", "connection timed out", "write a: no space", "{Voter a tls:b}", "abbcabc\nd", "tcp:a",
		"Tls: Bad", "tlſ: bad", "WinTun", "ZitiUpdateService", "SOCKET",
	} {
		fuzzseed.Add(f, chainPatterns[i%len(chainPatterns)], text)
		fuzzseed.Add(f, notChains[i%len(notChains)], text)
		fuzzseed.Add(f, prefilteredPatterns[i%len(prefilteredPatterns)], text)
	}
	f.Fuzz(func(t *testing.T, pattern, text string) {
		for _, p := range slices.Concat([]string{pattern}, chainPatterns, prefilteredPatterns) {
			x, err := Parse(p)
			if _, e := regexp.Compile(p); (e == nil) != (err == nil) {
				t.Fatalf("%q: %v, regexp says %v", p, err, e)
			}
			if err != nil {
				continue
			}
			if x.re().MatchString(text) && !x.mayMatch(text) {
				t.Fatalf("%q matches %q, which lacks the required literals: %+v", p, text, x.required)
			}
			if x.chain == nil {
				continue
			}
			if got, want := x.Matches(text), x.re().MatchString(text); got != want {
				t.Fatalf("%q in %q: %v, regexp says %v", p, text, got, want)
			}
		}
	})
}
