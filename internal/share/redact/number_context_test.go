package redact

import (
	"strings"
	"testing"
)

func TestNumbers_AreJudgedInContext(t *testing.T) {
	for _, c := range []struct{ text, gone, kept string }{
		{"account   password   port\n-------   --------   ----\nroot      51937246   6262", "51937246", "6262"},
		{"host\tPIN\nfirst\t5193\nsecond\t7724", "7724", "second"},
		{"name   password   size\nfirst   519372   8812345", "519372", "8812345"},
		{"name   password   note\nfirst   519372", "519372", "first"},
		{"name   password\nfirst   519372\ndone\nfirst   8812345   12", "519372", "8812345"},
		{"The app showed 519 372 at first", "372", "first"},
		{"on 6262 519-372 was shown", "372", "6262"},
		{"Try (040) 555 02 77 later", "77", "later"},
		{"Try 040 555 02 77 later", "77", "later"},
		{"T: 612 555 903", "903", "T:"},
		{"$ pgrep ziti\n2345678\n2345699\n$ cat file\n5193724", "5193724", "2345699"},
		{"$ ls /proc/12/fd | wc -l\n104857\n519372", "519372", "104857"},
		{"$ pidof ziti\n2025550143", "2025550143", "pidof"},
		{"$ pidof ziti\n4111 1111 1111 1111", "4111", "pidof"},
		{"call 98765 43210", "43210", "call"},
		{"$ pgrep ziti; cat file\n5193724", "5193724", "pgrep"},
		{"$ mysql -P 3306 -p51937", "51937", "3306"},
		{"$ psql -p 5432; psql -p zorblat9", "zorblat9", "5432"},
		{"Ziti Desktop Edge 2.5.5.0 and Ziti Desktop Edge 10.5.5.9", "10.5.5.9", "2.5.5.0"},
		{`Zorblat has a FortiGate: "GET / HTTP/1.1" 200 612`, "Zorblat", `FortiGate: "GET / HTTP/1.1" 200 612`},
	} {
		got := learnAndRedact(t, Standard, c.text)
		if strings.Contains(got, c.gone) || !strings.Contains(got, c.kept) {
			t.Errorf("%q became %q", c.text, got)
		}
	}
}
