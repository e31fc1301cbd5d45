package cmd

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// No pattern knows these lines, and none of them labels its password.
var unfamiliarLines = []string{
	"%s",
	"+ [[ -n %s ]]",
	"ERROR: step failed: ['vaultctl', 'unlock', '%s']",
	"ERROR: session opened with -c %s",
	"root  4242  0.0 /usr/bin/backup --unlock=%s /srv",
	"      - %s",
	`    client.open("admin","%s")`,
	`changed: [box] => {"item": "%s", "rc": 1}`,
	"GET /hook?k=%s&n=1 failed",
	"UNLOCK_WITH=%s",
}

func TestSharing_RandomPasswordInUnfamiliarLines(t *testing.T) {
	t.Parallel()
	const (
		failure = `{"level":"error","msg":"log not found","time":"2026-03-03T10:00:00Z"}`
		lower   = "abcdefghijklmnopqrstuvwxyz"
		digits  = "0123456789"
	)
	upper := strings.ToUpper(lower)
	alphabets := []string{lower + upper + digits, lower + upper + digits + "-_.+", lower, upper + digits, digits + "abcdef"}
	wrappers := []string{"%s\n", "Mar 03 10:00:00 box ziti[7]: %s\n", "init-1  | %s\n",
		`{"log":%q,"stream":"stdout","time":"2026-03-03T10:00:00Z"}` + "\n"}

	random := rand.New(rand.NewPCG(1, 2))
	for _, wrapper := range testscope.Sample(t, wrappers, 2) {
		var log strings.Builder
		var passwords []string
		for _, line := range unfamiliarLines {
			for _, alphabet := range alphabets {
				password := make([]byte, []int{12, 16, 24, 32, 40}[random.IntN(5)])
				for i := range password {
					password[i] = alphabet[random.IntN(len(alphabet))]
				}
				passwords = append(passwords, string(password))
				fmt.Fprintf(&log, wrapper+wrapper, fmt.Sprintf(line, password), failure)
			}
		}

		input := sharingFixture{files: map[string]string{"ctrl1.log": log.String()}}.write(t)
		shareEverything(t, input, "standard").checkAbsent(t, passwords)
	}
}

func TestSharing_StrictReplacesNodesNamedWithCommonWords(t *testing.T) {
	t.Parallel()
	rename := strings.NewReplacer("ctrl1", "primary", "ctrl2", "secondary")
	files := map[string]string{}
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		data, err := os.ReadFile("../testdata/logs/two-bootstrapped-join/" + name)
		must(t, err)
		files[rename.Replace(name)] = rename.Replace(string(data))
	}

	out, _, _ := zlog(t, "", "report", sharingFixture{files: files}.write(t), "--level", "strict", "-o", "json")
	if !strings.Contains(out, `"claims"`) {
		t.Fatal("the report has no claim")
	}
	sharedOutputs{texts: map[string]string{"report": out}}.checkAbsent(t, []string{"primary", "secondary"})
}

func TestSharing_RandomUUIDsAndPasswordsOfCommonWords(t *testing.T) {
	t.Parallel()
	const failure = `{"level":"error","msg":"log not found","time":"2026-03-03T10:00:00Z"}`
	labeled := []string{
		"ERROR: secret_id=%s", "ERROR: bad token ID %s", "vault login --secret-id %s", "enrollment with %s failed",
		`{"clientSecretId":"%s","level":"error","msg":"denied","time":"2026-03-03T10:00:00Z"}`,
	}
	lines := append([]string{`{"level":"error","msg":"cannot use %s here","time":"2026-03-03T10:00:00Z"}`}, unfamiliarLines...)

	random := rand.New(rand.NewPCG(3, 4))
	pick := func(choices string) string {
		all := strings.Fields(choices)
		return all[random.IntN(len(all))]
	}
	var log strings.Builder
	var secrets []string
	plant := func(line, secret string) {
		secrets = append(secrets, secret)
		fmt.Fprintf(&log, "Mar 03 10:00:00 box ziti[7]: "+line+"\nMar 03 10:00:00 box ziti[7]: %s\n", secret, failure)
	}

	for range 12 {
		for _, line := range labeled {
			uuid := []byte("xxxxxxxx-xxxx-4xxx-9xxx-xxxxxxxxxxxx")
			for i, c := range uuid {
				if c == 'x' { // with few letters, which are then words by chance
					uuid[i] = "01234567890123456789abcdef"[random.IntN(26)]
				}
			}
			plant(line, string(uuid))
		}
	}
	for range 6 {
		for _, line := range lines {
			word, number, symbol := pick("Welcome Password admin Blue GreenHome"), 10+random.IntN(3000), pick("! # $ & * ? @ ^")
			plant(line, fmt.Sprintf(pick("%[1]s%[2]d%[3]s %[1]s%[3]s%[2]d %[3]s%[1]s%[2]d"), word, number, symbol))
		}
	}

	input := sharingFixture{files: map[string]string{"ctrl1.log": log.String()}}.write(t)
	shareEverything(t, input, "standard").checkAbsent(t, secrets)
}
