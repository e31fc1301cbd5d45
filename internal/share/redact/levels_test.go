package redact

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// recordShapes wraps a text in the ways that programs log it.
func recordShapes(text string) []string {
	return []string{
		text,
		`{"level":"error","msg":"unhandled error returned to REST API","uri":` + toJSON(text) + `}`,
		`{"level":"error","msg":"request failed","circuitId":` + toJSON(text) + `}`,
		`{"level":"error","msg":` + toJSON(`enrollment failure: (Post "https://ctrl.corp.example`+text+`": EOF)`) + `}`,
		`[  12.031]   ERROR ziti/router/enroll.Enroll: {url=[` + text + `]} request failed`,
		`time="2026-01-05T10:00:00Z" level=error msg="request failed" path=` + toJSON(text),
		`(77)[        1.500]   ERROR ziti-sdk:ziti_ctrl.c:522 ctrl_body_cb() ctrl[ctrl.corp.example] API request[` + text +
			`] failed code[UNAUTHORIZED] message[no]`,
	}
}

func TestLevels_SecretsThatLookLikeIDsAreRemoved(t *testing.T) {
	keys := []string{"token", "password", "access_token", "client_secret"}
	for _, key := range testscope.Sample(t, keys, 1) {
		for _, value := range []string{"0d4be1f6-72a9-4c35-b8e0-91f3a6c27d58", "70315529", "k3Jd0sUqA"} {
			query := fmt.Sprintf("/enroll?method=ott&%s=%s", key, value)
			lines := append(recordShapes(query), recordShapes(base64.StdEncoding.EncodeToString([]byte(query)))[:3]...)
			for _, mode := range []Mode{Secrets, Standard, Strict} {
				for _, l := range lines { // one at a time, so that no line learns from another
					if out := redactLines(t, mode, []string{l})[0]; findLeak(out, value) != "" {
						t.Errorf("level %s: %s", mode, out)
					}
				}
			}
		}
	}
}

func TestLevels_CommandsAndOneTimeCodes(t *testing.T) {
	for in, secret := range map[string]string{
		`+ ziti edge create authenticator updb deploy marta Otter7Lantern`:                            "Otter7Lantern",
		`openssl rsa -passin pass:Cedar2Tram -in k.pem`:                                               "Cedar2Tram",
		`(1)[ 1.0]   DEBUG x:ipc.c:1 on_cmd() cmd <{"Command":"SubmitMFA","Data":{"Code":"408116"}}>`: "408116",
		`{"level":"info","msg":"mfa","body":"{\"code\":\"QX4TZB\"}"}`:                                 "QX4TZB",
		"ERRO[0006] login failed  \x1b[31mpassword\x1b[0m=Maple8Ferry":                                "Maple8Ferry",
		"login \x1b[01;31m\x1b[Kpassword\x1b[m\x1b[K=Heron3Kettle":                                    "Heron3Kettle",
	} {
		for _, mode := range []Mode{Secrets, Standard, Strict} {
			if out := redactLines(t, mode, []string{in})[0]; strings.Contains(out, secret) {
				t.Errorf("level %s: %s", mode, out)
			}
		}
	}
}

func TestLevels_KeepErrorsThatMentionCredentials(t *testing.T) {
	lines := []string{
		`authorization header missing Bearer prefix`,
		`Post "https://localhost/authenticate?method=password": tls: failed to verify certificate`,
	}
	for _, mode := range []Mode{Secrets, Standard} {
		for i, got := range redactLines(t, mode, lines) {
			if got != lines[i] {
				t.Errorf("level %s: got %s, want %s", mode, got, lines[i])
			}
		}
	}
}

func TestKnownName_IsReplacedInValuesThatAreKept(t *testing.T) {
	const sdk = `(9)[        0.020]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() `
	out := redactLines(t, Standard, []string{
		`{"level":"info","msg":"connected","identityName":"pc-desk7"}`,
		sdk + `loading identity file: pc-desk7.json`,
		sdk + `identity[/opt/openziti/etc/identities/pc-desk7.json] loaded`,
	})
	if all := strings.Join(out, "\n"); strings.Contains(all, "pc-desk7") {
		t.Error(all)
	}
}

// TestLevels_EachRemovesWhatTheOneBelowRemoves checks, line by line, that a word which one level removes does not
// reappear at the next.
func TestLevels_EachRemovesWhatTheOneBelowRemoves(t *testing.T) {
	var planted []string
	for _, c := range canaries() {
		planted = append(planted, recordShapes(escapeNewlines(c.text))...)
	}
	inputs := map[string][]string{"canaries": planted}
	files, _ := filepath.Glob("../../../testdata/logs/*/*.log")
	for _, name := range testscope.Sample(t, files, 5) {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		inputs[name] = strings.Split(string(data), "\n")
	}
	wordsOf := func(s string) map[string]bool {
		words := map[string]bool{}
		for from, to := range wordSpans(s) {
			words[s[from:to]] = true
		}
		return words
	}
	for name, lines := range inputs {
		lower := redactLines(t, Secrets, lines)
		for _, mode := range []Mode{Standard, Strict} {
			higher := redactLines(t, mode, lines)
			for i := range lines {
				original, kept := wordsOf(lines[i]), wordsOf(lower[i])
				for word := range wordsOf(higher[i]) {
					isAliasPart := len(word) < 4 || isAliasPrefix(word+"-1", 0, len(word))
					if original[word] && !kept[word] && !isAliasPart {
						t.Fatalf("%s: level %s keeps %q:\n%s\n%s", name, mode, word, lower[i], higher[i])
					}
				}
			}
			lower = higher
		}
	}
}

func TestStream_SecretSplitAcrossJournalEntries(t *testing.T) {
	out := redactLines(t, Standard, []string{
		`{"_HOSTNAME":"zbox41","CONTAINER_NAME":"a","MESSAGE":"login: passw","CONTAINER_PARTIAL_MESSAGE":"true"}`,
		`{"_HOSTNAME":"zbox41","CONTAINER_NAME":"b","MESSAGE":"ready"}`,
		`{"_HOSTNAME":"zbox41","CONTAINER_NAME":"a","MESSAGE":"ord=70315529"}`,
	})
	all := strings.Join(out, "\n")
	if strings.Contains(all, "70315529") || strings.Contains(all, "zbox41") || !strings.Contains(out[1], `"ready"`) {
		t.Error(all)
	}
}

// wordSpans iterates over the start and end offsets of the words in s.
func wordSpans(s string) func(func(from, to int) bool) {
	return func(yield func(from, to int) bool) {
		for i := 0; i < len(s); i++ {
			from := i
			for i < len(s) && isWordByte(s[i]) {
				i++
			}
			if i > from && !yield(from, i) {
				return
			}
		}
	}
}
