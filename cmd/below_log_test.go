package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	bashPrompt = "tkorvin@gate4:~/zorblat$ "
	setHeader  = "NAME   DESIRED   CURRENT   READY   AGE\n"
	memoryRows = "       total    used    free\nMem:   3.8Gi   1.1Gi   1.2Gi\nSwap:     0B      0B      0B"
)

// belowLog has text that may be pasted below a healthy log, and whether the answer stays healthy.
var belowLog = map[string]bool{
	"ssh: connect to host gate5 port 22: No route to host":                             false,
	"No space left on device while writing logs":                                       false,
	"Request timed out.":                                                               false,
	"I ran this:\nbash: ziti: command not found":                                       false,
	"C:\\>sc query ziti\n    STATE   : 1  STOPPED":                                     false,
	"NAMES         STATUS\nziti-router   Restarting (1) 3 seconds ago":                 false,
	"PS C:\\Users\\tkorvin> curl https://gate5:1280\n^C":                               false,
	bashPrompt + "ssh gate5\nssh: connect to host gate5 port 22: Connection timed out": false,
	bashPrompt + "nc -vz gate5 1280\n^C":                                               false,
	bashPrompt + "curl -i https://gate5\nHTTP/1.1 200 Connection established":          false,
	bashPrompt + "ss -ltn | grep 1280\n" + bashPrompt:                                  false,
	bashPrompt + "kubectl get rs\n" + setHeader + "ziti-router-5c8d   0   0   0   9d":  false,
	bashPrompt + "kubectl get ds\nziti-host   3   2   2   2   2   <none>   9d":         false,
	"(core dumped)": false,
	"Thanks,\nTamsin\n\nziti-router-0 0/1 Init 4 5m": false,
	"[FAILED]":                                false,
	"=== status ===\nActive: dead":            false,
	"Thanks,\nTamsin\n\nConnection timed out": false,

	"=== end of controller log ===": true,
	"[snip]":                        true,
	"{code}":                        true,
	"</pre></details>":              true,
	"... (log truncated)":           true,
	"--- 8< ---":                    true,
	"Kind regards,\n\nTamsin Korvin\nPlatform & Network | Zorblat Inc.\nM: +44 20 7946 0000": true,
	`{"file":"github.com/openziti/ziti/contr`:                                                true,
	"Oct  7 14:0": true,
	"^C\nlogout\nConnection to gate4 closed.":                                             true,
	"The dial failed twice, but we see no error.\nThanks,\nTamsin":                        true,
	"No errors since the restart.":                                                        true,
	"The router went down around 14:00.":                                                  true,
	"Version: 1.6.8\nOS: Ubuntu 24.04":                                                    true,
	"Let me know if you need more.\n\nBest,\nTamsin":                                      true,
	bashPrompt + "curl -sk https://gate5 > /dev/null":                                     true,
	"The controller was upgraded on Monday.":                                              true,
	memoryRows:                                                                            true,
	"# free -h\n" + memoryRows + "\n#":                                                    true,
	bashPrompt + "ls -l\ntotal 4\ndrwxr-xr-x 2 root root 4096 Oct  7 13:00 pki":           true,
	bashPrompt + "docker restart ziti-router\nziti-router":                                true,
	bashPrompt + "journalctl -fu ziti-router\n^C":                                         true,
	bashPrompt + "ssh gate5\nWelcome to Ubuntu\n  System load:  0.0":                      true,
	bashPrompt + "nc -v gate5 1280\nConnection to gate5 1280 port [tcp/*] succeeded!\n^C": true,
	bashPrompt + "kubectl get rs\n" + setHeader + "ziti-router-5c8d   0   0   0   9d\nziti-router-7f9b   1   1   1   2d": true,
	"entrypoint: waiting for the database\n" + strings.ReplaceAll(hourlyLog(), "2026-10", "2026-11"):                     true,
}

func TestTextBelowLog_MayBeAFieldOfTheLastRecord(t *testing.T) {
	t.Parallel()
	const record = "[   1.900]    INFO ziti/tunnel/dns.NewDnsServer: starting dns server...\n" +
		"[   3.900]   ERROR ziti/router.Start: {error=[the test failed:\n\n    nameserver 127.0.0.1;\n\n]} failed to start DNS resolver\n"
	for text, want := range map[string]bool{"": false, "ssh: connect to host gate5 port 22: No route to host\n": true} {
		if out, _, _ := zlog(t, record+text, "diagnose"); strings.Contains(out, "command output") != want {
			t.Errorf("with %q:\n%s", text, out)
		}
	}
}

func TestTextBelowLog_DecidesVerdictOfLogAndBundle(t *testing.T) {
	t.Parallel()
	for text, isHealthy := range belowLog {
		dir := t.TempDir()
		log, bundle := filepath.Join(dir, "ctrl1.log"), filepath.Join(dir, "ticket.tar.gz")
		must(t, os.WriteFile(log, []byte(hourlyLog()+text+"\n"), 0o600))
		zlog(t, "", "bundle", log, "-o", bundle)

		want := map[bool]string{true: "✔", false: "? Not enough data: part of the input was not checked"}[isHealthy]
		for _, input := range []string{log, bundle} {
			if out, errOut, _ := zlog(t, "", "-q", input); !strings.HasPrefix(out, want) {
				t.Errorf("%s with %.100q: %s%s", filepath.Base(input), text, out, errOut)
			}
		}
	}
}

func TestTextBelowLog_MayBeASignatureWithoutFarewell(t *testing.T) {
	t.Parallel()
	const text = "-- \nTamsin Korvin\nSenior SRE, Zorblat\ntkorvin@example.com | +1 555 010 0199\nwww.example.com\n"
	if out, _, _ := zlog(t, hourlyLog()+text, "-q"); !strings.HasPrefix(out, "✔") {
		t.Error(out)
	}
}
