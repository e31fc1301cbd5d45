package redact

import (
	"strings"
	"testing"
)

func TestFreeNumbers_AreReplaced(t *testing.T) {
	for line, number := range map[string]string{
		"Ring me on 202 555 0143 after lunch.":               "0143",
		"Phone:   202 555 0143   (desk)":                     "0143",
		"Mobile: +1 (202) 555-0143":                          "0143",
		"My desk is (202) 555-0143.":                         "0143",
		"Office: 202-555-0143, or 202.555.0143":              "0143",
		"The night shift has 020 7946 0958":                  "0958",
		"or try 07700 900123":                                "900123",
		"or try 01 99 00 12 34":                              "12 34",
		"I typed 731904 and it was rejected":                 "731904",
		"recovery codes:  731904  882211  991234":            "991234",
		"10:02:11 731904 was refused":                        "731904",
		"it was 731904 of course":                            "731904",
		"I typed 421888 and it was rejected":                 "421888",
		"the codes were 417792, 421888":                      "421888",
		"the code was 20240131":                              "20240131",
		"$ ./unlock.sh admin 1700000005":                     "1700000005",
		"7319042":                                            "7319042",
		"1234567":                                            "1234567",
		"731904":                                             "731904",
		"UNLOCK=73190428":                                    "73190428",
		"$ ./unlock.sh admin 73190428":                       "73190428",
		"$ ./unlock.sh  admin  73190428":                     "73190428",
		"Mar  3 10:00:00 box bash[7]: logged in with 731904": "731904",
	} {
		if got := learnAndRedact(t, Standard, line); strings.Contains(got, number) {
			t.Errorf("%q became %q", line, got)
		}
	}
}

func TestFreeNumbers_LabeledSecretsGoAtEveryLevel(t *testing.T) {
	for line, number := range map[string]string{
		"$ ziti-edge-tunnel submit_mfa -i a.json --authcode 731904":             "731904",
		"$ ziti-edge-tunnel verify_mfa -c 731904 -i a.json":                     "731904",
		"ADMIN_CREDS=admin:1700000000":                                          "1700000000",
		"the token is 425984":                                                   "425984",
		"with API key 1700000009":                                               "1700000009",
		"recovery codes:  434176  438272":                                       "438272",
		`level=info msg="submit" code=731904`:                                   "731904",
		`[   1.200]    INFO ziti/controller/api.submit: {code=[731904]} submit`: "731904",
		"{'code': 731904}":                                                      "731904",
		`  "code": 731904,`:                                                     "731904",
		"my PIN is 7319":                                                        "7319",
		"the MFA code was 731 904.":                                             "904",
		"with password 20240131 it fails":                                       "20240131",
	} {
		if got := learnAndRedact(t, Secrets, line); strings.Contains(got, number) {
			t.Errorf("%q became %q", line, got)
		}
	}
}

func TestFreeNumbers_ExplainedOnesStay(t *testing.T) {
	for _, line := range []string{
		"Out of memory: Killed process 1234567 (ziti)",
		"Mar 03 10:00:00 ziti[1234567]: stopped at index 7654321, term 123456",
		"   Main PID: 1234567 (ziti)",
		"$ kill -9 1234567; ls /proc/1234567/fd",
		"$ journalctl --since 1767225600 --lines 100000",
		"the file has 1048576 bytes, and the limit is 2097152",
		"goroutine 1234567 [running]:",
		"panic: runtime error: index out of range [1234567] with length 1234567",
		"exit code 3221225477",
		"ports 443 444 8441 are open",
		"stuck at 1234567, applied 1234560",
		"INFO: task ziti:1234567 blocked for more than 120 seconds.",
		"1234567 /usr/bin/ziti controller run",
		"MemoryCurrent=123456789",
		"fs.file-max = 9223372",
		"524288",
		"$ kill 1234567 123456",
		"$ ziti agent stack -p 123456",
		"$ sudo -u ziti-controller ziti agent stack -p 123456 > stack.txt",
		"$ coredumpctl info 123456",
		"$ sudo nsenter --target 123456 --mount",
		"[1]+ 123456 Killed  ziti controller run",
		"root 123456 1 0 10:00 ? 00:00:01 /usr/bin/ziti controller run",
		"the token expired at 1767225600",
		"-rw------- 1 ziti ziti 16777216 Mar  3 10:00 raft.db",
		"tmpfs        20511312  19445352   1065960  95% /run",
		"[90211.100412] I/O error, sector 2048000",
		"the backup of 20260303 took 1.2345678s on port 6262",
	} {
		if got := learnAndRedact(t, Standard, line); got != line {
			t.Errorf("%q became %q", line, got)
		}
	}
}
