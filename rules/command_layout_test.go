package rules

import (
	"strings"
	"testing"
)

func TestLayOutCommand(t *testing.T) {
	lengthen := strings.NewReplacer("LONG", strings.Repeat("x", maxCommandWidth)).Replace
	for _, c := range []struct{ name, command, want string }{
		{"short", "a && b | c", "a && b | c"},
		{"chain", "a && b && LONG", "a &&\nb &&\nLONG"},
		{"pipe", "LONG 2>&1 | b | c", "LONG 2>&1 |\n  b | c"},
		{"only the long line", "a && b\n  c && LONG", "a && b\n  c &&\n  LONG"},
		{"quotes", `LONG 'a && b' "c | d" $(e | f) || g`, `LONG 'a && b' "c | d" $(e | f) || g`},
		{"comment", "LONG # a && b", "LONG # a && b"},
		{"here-document", "cat <<E\nLONG && b\nE", "cat <<E\nLONG && b\nE"},
		{"guard", `: "${A:?LONG}" && a && rm "${A}"`, `: "${A:?LONG}" &&` + "\n" + `a && rm "${A}"`},
		{"zlog", `zlog dial "${MY_SERVICE:?it}" "${LOG_DIR:?logs}"`, "zlog dial <service> <log-dir>"},
		{"zlog needs no guard", `: "${A:?a}" && a && zlog "${A}"`, "a && zlog <a>"},
		{"others do", `: "${A:?a}" "${B:?b}" && rm "${B}" && zlog "${A}"`, `rm "${B:?b}" && zlog <a>`},
		{"the first call is the guard", `: "${A:?a}" && a "${A}" $(b) && c "${A}"`, `a "${A:?a}" $(b) && c "${A}"`},
		{"not in a pipeline", `: "${A:?a}" && a "${A}" | b`, `: "${A:?a}" &&` + "\n" + `a "${A}" | b`},
		{"nor in a redirection", `: "${A:?a}" && a > "${A}"; b`, `: "${A:?a}" &&` + "\n" + `a > "${A}"; b`},
		{"nor in a substitution", `: "${A:?a}" && a $(b "${A}")`, `: "${A:?a}" &&` + "\n" + `a $(b "${A}")`},
	} {
		got := LayOutCommand(lengthen(c.command))
		if got != lengthen(c.want) || LayOutCommand(got) != got {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestCommandOnOneLine(t *testing.T) {
	const command, want = "sudo \\\n  cat a |\n  wc &&\ndate\nls", "sudo cat a | wc && date; ls"
	if got := CommandOnOneLine(command); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
