package redact

import (
	"regexp"
	"strings"
	"testing"
)

// checkMarked checks that redaction replaces exactly the parts of each line that are between « and ».
func checkMarked(t *testing.T, mode Mode, lines ...string) {
	t.Helper()
	marked := regexp.MustCompile(`«.*?»`)
	aliases := regexp.MustCompile(`(?:net-\d+\.ip|secret|host|device)-\d+(?: secret-\d+)*`)
	for _, line := range lines {
		got := learnAndRedact(t, mode, strings.NewReplacer("«", "", "»", "").Replace(line))
		if aliases.ReplaceAllString(got, "@") != marked.ReplaceAllString(line, "@") {
			t.Errorf("at %s, %s\nbecomes %s", mode, line, got)
		}
	}
}

func TestLabeledSecrets_OrdinaryValuesAreReplaced(t *testing.T) {
	checkMarked(t, Secrets,
		"Generated password for user reports: «blue-monday-morning»",
		`login with password "«blue monday morning»" failed`,
		"login with password «sunday window» failed: 401",
		"using passphrase “«small green window»”",
		"pkcs11:id=%01?pin-value=«73951»",
		"ran with HSM_PIN=«86420» SO_PIN: «4412» userPin=«9» DB_PASS=«monday»",
		"pkcs11-tool --pin «1234» --so-pin «5678»",
		"keytool -list -storepass «window»",
		"The new password is «monday»",
		"admin password: «friday»",
		"wrong password: «thursday»",
		"the passphrase is «yellow friday» and the user is admin",
		"Password for user admin was set to «march window»",
		"Passphrase: «correct horse battery staple»",
		"password[«april»] rejected",
		"username admin, password «monday-night»",
		"pre-shared key is «small world today»",
		"password «$ecret<42» or password of «/hunter2» or secret->'«quokka»'",
		"PIN changed to «731»",
		"set PIN to «5820»",
		"pin: «401» or pin «731» or with pin «204» or mfa «401733»",
		"pin: «code 4821»",
		"psk: «open sesame»",
		"password: «version 1.6.8»",
		"changed the admin password to «monday»",
		"passphrase: «the small green window»",
		"User PIN (4-8 digits): «8812»",
		"The client secret is «wednesday»",
		"API token for reports: «green-house-window»",
		`token "«green window»" was rejected`,
		`{"level":"info","msg":"new password for reports: «big red window»","hsmPin":"«4821»"}`,
		"(977)[        1.500]   ERROR ziti-sdk:utils.c:169 load_key() failed to log in with pin «4455»",
	)
}

func TestLabeledSecrets_ErrorsStay(t *testing.T) {
	checkMarked(t, Secrets,
		"password is incorrect for user admin",
		"password for user admin is too short",
		"password is 5 characters long",
		"password is case-sensitive",
		"password: permission denied",
		"password (optional): ",
		"invalid password for user admin: authentication failed",
		"failed to read password: end of input",
		"login with password authentication is disabled",
		"[sudo] password for admin: Reading package lists",
		"PIN is locked",
		"wrong PIN: CKR_PIN_INCORRECT",
		"failed to refresh token: 401",
		"token: 401 Unauthorized",
		"submit mfa 401",
		"submit mfa: 429",
		"POST /current-identity/password 200 12ms",
		"Pin: version 1.6.8",
		"Pin: origin packages.openziti.org",
		"token: version 2",
		"psk: type pkcs12",
		"pin v1.6.8 in the chart",
		"token is valid until 2026-12-08",
		"token is 3600 seconds old",
		"the token is unplugged",
		"Secret is up-to-date",
		"the token is one-time-use",
		"the secret is base64-encoded",
		"the token is ES256 signed",
		"enrollment token: ottca",
		"set a password to continue",
		"failed to send password to server",
		"passphrase: the smartcard is locked",
		"the token's audience is not the signer's",
		`unexpected token "else"`,
		`volume "config" : secret "default" not found`,
		`posture check require-mfa "first" failed`,
		"proxy_pass=on spin=3",
	)
}
