package fill

import (
	"strings"
	"testing"
)

// testValues returns ordinary and hostile values from a log.
func testValues(name string) string {
	return map[string]string{
		"node": "ctrl1", "six": "tls:[::1]:6262", "plain": "localhost:1280", "link.address": "tls:ctrl2.example:6262", "evil": "x'; reboot; '$(id)`id`\\\"!", "two": "Lucia Perez",
		"option": "--all", "colour": "a\x1b[31mb", "hidden": "a\u202eb", "broken": "a\xffb", "": "enroll.c:66", "line": "a\nreboot", "home": "~root", "zsh": "=ls",
		"irish": "O'Brien; id", "curly": "a’;id;‘", "file": `C:\a b.json`, "dir": `C:\a b\`, "splat": "@args",
	}[name]
}

func TestCommand_QuotesValues(t *testing.T) {
	tests := []struct{ command, want string }{
		{"ziti agent cluster list", "ziti agent cluster list"},
		{"cluster add {link.address}", "cluster add tls:ctrl2.example:6262"},
		{"remove {evil}", `remove "${MY_EVIL:?the evil}"`},
		{"remove {irish} {curly}", `remove "O'Brien; id" "a’;id;‘"`}, // literal in PowerShell too
		{"ls {file} {splat} {dir}", `ls 'C:\a b.json' '@args' "${MY_DIR:?the dir}"`},
		{"cat {two}.json {node}.log", "cat 'Lucia Perez.json' ctrl1.log"},
		{"sudo {node|x} -V", `sudo "${MY_NODE:?x}" -V`},
		{"remove {two}", "remove 'Lucia Perez'"},
		{"ls {home} {zsh}", "ls '~root' '=ls'"},
		{`list 'name="{two}"'`, `list 'name="Lucia Perez"'`},
		{`list 'name="{irish}"'`, `list 'name="'"${MY_IRISH:?the irish}"'"'`}, // the quotes may enclose another language
		{`sh -c "echo {two}"`, `sh -c "echo ${MY_TWO:?the two}"`},
		{"remove {option}", `remove "${MY_OPTION:?the option}"`},
		{"restart vpn@{option}", "restart vpn@'--all'"},
		{"remove {colour|x} {hidden|x}", `remove "${MY_COLOUR:?x}" "${MY_HIDDEN:?x}"`},
		{"remove {broken|x} {line|x}", `remove "${MY_BROKEN:?x}" "${MY_LINE:?x}"`},
		{"remove {joiner.id}", `remove "${MY_JOINER_ID:?the id of the joiner}"`},
		{"remove {id|its id, as 'cluster list' has it}", `remove "${MY_ID:?its id, as cluster list has it}"`},
		{`list 'name="{peer}"'`, `list 'name="'"${MY_PEER:?the peer}"'"'`},
		{`update -x '{peer}'`, `update -x "${MY_PEER:?the peer}"`},
		{`echo "{peer}"`, `echo "${MY_PEER:?the peer}"`},
		{"nc -vz {link.address.host} {link.address.port}", "nc -vz ctrl2.example 6262"},
		{"nc -vz {six.host} {six.port} {plain.host}", "nc -vz ::1 6262 localhost"},
		{"nc -vz {.host}", `nc -vz "${MY_HOST:?the host}"`},
		{"add {peer,link.address|its address}", "add tls:ctrl2.example:6262"},
		{"add {peer,other|its address}", `add "${MY_PEER:?its address}"`},
		{"stop; cp {dir|the folder} {dir|the folder}.old", `: "${MY_DIR:?the folder}" && stop; cp "${MY_DIR}" "${MY_DIR}".old`},
		{"echo {two} | tail 2>&1", "echo 'Lucia Perez' | tail 2>&1"},
		{"cat {peer} 2>&1", `cat "${MY_PEER:?the peer}" 2>&1`},
		{"grep 'a|b' {peer}", `grep 'a|b' "${MY_PEER:?the peer}"`},
		{"echo $(id) {peer}", `: "${MY_PEER:?the peer}" && echo $(id) "${MY_PEER}"`},
		{`echo it\'s {two}`, `echo it\'s 'Lucia Perez'`},
	}

	for _, c := range tests {
		t.Run(c.command, func(t *testing.T) {
			if got := Command(c.command, testValues); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func TestCommand_RequiresExpectedForm(t *testing.T) {
	for _, c := range []struct{ command, good, bad string }{
		{"ssh {host}", "db-1.corp", "db corp"},
		{"ssh {backend-host,other}", "fe80::1", "db;id"},
		{"@resolve {name}", "bücher.example", "*.corp"},
		{"@test-port {a|a; b} {b}", "10.0.0.1", "a/b"},
		{"dig +short {name}", "db.corp", "@elsewhere"},
		{"@show-port {.port}", "8080", "http"},
		{"cluster add {node.address}", "tls:[::1]:6262", "tls:a b:1"},
		{"curl -k https://{controller}/version", "ctrl:1280", "ctrl@elsewhere"},
		{"@curl -v {jwks}", "https://idp.example/keys?a=1", "file:///etc/shadow"},
		{"@stop {.unit}", "ziti-router@a.service", "ssh*"},
		{"policy-advisor identities {dial.host}", "Lucia Perez", "--all"},
	} {
		for v, want := range map[string]bool{c.good: true, c.bad: false} {
			if got := Command(c.command, func(string) string { return v }); strings.Contains(got, v) != want {
				t.Errorf("%s with %q: %s", c.command, v, got)
			}
		}
	}
}

func TestProse_UnknownValues(t *testing.T) {
	for text, want := range map[string]string{
		"Stop {node}.":                      "Stop ctrl1.",
		"Stop {peer}.":                      "Stop <peer>.",
		"Stop {peer|the other controller}.": "Stop the other controller.",
		"Run `ls {two} {evil}` for {two}.":  "Run `ls 'Lucia Perez' <evil>` for Lucia Perez.",
		"Search for `{two}`.":               "Search for `Lucia Perez`.",
	} {
		if got := Prose(text, testValues); got != want {
			t.Errorf("%s: %s; want %s", text, got, want)
		}
	}
}
