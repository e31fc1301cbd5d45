package redact

import "strings"

// This file recognizes the words that level Standard keeps although the dictionary lacks them. A password can have any
// form, so each form here is narrow.

var (
	technicalWordPattern = newLazyRegexp(`^(?:` + strings.Join([]string{
		`\d{1,12}(?:\.\d+)?(?:st|nd|rd|th|[kKMGTP]i?[Bb]?|[kKMG]bps|[kKMG]bit|[kM]?pps|[MG]Hz)`, // 256Mi
		`(?:\d{1,4}[ywdhms])+`,           // 2d3h4m
		`(?:GMT|UTC)[+-]\d{1,4}`,         // a zone
		`x?[0-9a-f]{2}|[0-9A-F]{2}`,      // a byte
		`javax?(?:\.[a-z]+)+\.[A-Za-z]+`, // java.net.ConnectException
		// v1.30.2+k3s1, 5.14.0-427.el9.x86_64
		`(?:v|go)?\d+\.\d+(?:[-+~.](?:\d+|g?[0-9a-f]{7,12}|\d*(?:` + releaseWords + `)[\du_]*))*`,
		// error codes
		`(?:` + errorPrefixes + `)(?:_[A-Z]+\d*)+|WSAE[A-Z]+|AADSTS\d+`,
		`[REHP]S(?:256|384|512)|ed25519|(?:sd|vd|xvd)[a-z]\d{1,2}`, // algorithms and disks
		`(?:en[ops]?|eth|wlan|wlp|u?tun)\d{1,3}(?:[sf]\d{1,2})*`,   // network interfaces
		// A pod whose deployment has an alias.
		`(?:host|name|node|word)-\d+-` + podHashChar + `{8,10}-` + podHashChar + `{5}`,
	}, "|") + `)$`)

	// goTypePattern captures the package and the name of a type.
	goTypePattern = newLazyRegexp(`^([a-z][a-z\d_]*)\.([A-Za-z][A-Za-z_]*)$`)

	// flagPattern matches a flag that has no value attached.
	flagPattern = newLazyRegexp(`^(?:--[a-z][a-z-]*|-[A-Za-z]{1,5})$`)

	// identifierPattern matches a text that starts with a variable or a function: $NS, GOGC=400, uv_getaddrinfo().
	identifierPattern = newLazyRegexp(`^(?:\$[A-Z_]+\b|CAP_[A-Z_]+|[A-Z_]+=[^=\s]|` +
		`[A-Z][A-Z\d]*_[A-Z\d_]+=|[a-z\d]+_[a-z\d_]+\(\))`)

	// idLabelPattern matches a text that ends in the label of an ID or a hash, or in a labeled list of hashes.
	idLabelPattern = newLazyRegexp(`(?:` + strings.Join([]string{
		`(?:^|[^A-Za-z])(?i:` + idLabels + `)s?` + labelPunctuation, // circuit=
		`\b(?:peer|self)\\?"?[=:\[] ?\\?"?`,
		`[a-z](?:Id|ID|UID|Fingerprint)s?` + labelPunctuation, // "routerId":"
		`(?:^|[ \[{("])[rsctl]/|(?:\bch|>i|\\u003ei)\{`,       // r/ in a route, and the name of a channel
		`conn\[[\d.]+/|\bv\d+\.\d+\.\d+[(|]`,                  // a connection of the C SDK, and a version's commit
		`[0-9a-f]{16}\\?"?, ?`,                                // the next of several fingerprints
	}, "|") + `)$`)

	// cursorLabelPattern matches a text that ends in a key of the journal's cursor, which differs in every entry.
	cursorLabelPattern = newLazyRegexp(`(?:["\[=]s|[0-9a-f];[ibmtx])=$`)
)

const (
	// errorPrefixes leaves out those that could begin a user's name for something, such as TLS or SEC alone.
	errorPrefixes = `E|ERR|ERROR|(?:CRYPT|SEC|SSL|TLS)_(?:[EIR]|ERR|ERROR)|EAI|X509|MBEDTLS|CKR|UV|SQLITE|GFP`

	releaseWords = `alpha|beta|rc|pre|dev|dirty|deb|ubuntu|el|fc|amzn|generic|aws|azure|gcp|eks|gke|k3s|rke2r|` +
		`amd|arm|aarch|x`
	idLabels = `id|uu?id|circuit|session|link|terminator|fingerprint|commit|revision|` +
		`sha1|sha256|boot|containerd`
	labelPunctuation = `[ =:/\[({'"\\]+`
)

// toolWords holds the words of usual commands and programs, which the dictionary may lack.
var toolWords = newStringSet(`sudo systemctl journalctl daemon-reload kubectl helm docker podman compose openssl curl
	wget ssh scp nc dig nslookup resolvectl getent ping ss netstat lsof iptables nft ufw tcpdump apt apt-get dnf yum rpm
	dpkg brew cat less tail grep egrep awk sed jq yq xargs tee wc uniq ls cd cp mv rm mkdir chmod chown df du ps aux tar
	echo printf make export bash sh nsenter uname timedatectl getenforce exec rollout svc pvc ns deploy sts configmap
	pods wide jsonpath repo uninstall openziti zrok zrok2 s_client x509 pkcs12 base64 sha256sum -showcerts -servername
	-CAfile -enddate -alpn nginx haproxy traefik caddy envoy coredns dnsmasq certbot sshd cron CRON python3 ansible
	terraform`)

// isQuantityOrCode reports whether s[from:to] is a quantity, a version, an error code, a term or the like.
func isQuantityOrCode(s string, from, to int) bool {
	word := s[from:to]
	return technicalWordPattern.get().MatchString(word) || isTerm(word)
}

// isPointerType reports whether s[from:to] is a Go type after its asterisk, as in *net.OpError. The package of one that
// is not exported must be a common word, since a person's name has that form too.
func (r *Redactor) isPointerType(s string, from, to int) bool {
	if byteAt(s, from-1) != '*' || isWordByte(byteAt(s, from-2)) || byteAt(s, to) == '*' {
		return false
	}
	m := goTypePattern.get().FindStringSubmatch(s[from:to])
	return m != nil && (isUpper(m[2][0]) || r.isCommonWord(m[1]))
}

// isTechnicalWord is isQuantityOrCode, but also accepts tools, flags and variables.
func isTechnicalWord(s string, from, to int) bool {
	word := s[from:to]
	if toolWords[word] || isQuantityOrCode(s, from, to) {
		return true
	}
	if strings.IndexByte("!#%&*?@", byteAt(s, from-1)) >= 0 {
		return false // the rest of a password can start with a dash or a dollar sign
	}
	identifier := identifierPattern.get().FindString(s[from:min(len(s), to+len("()"))])
	return len(identifier) >= len(word) || flagPattern.get().MatchString(word)
}

// syslogTimePattern matches a time at the start of a line, with a month in any language.
var syslogTimePattern = newLazyRegexp(`^\pL{3,6}\.? +\d\d? \d\d:\d\d:\d\d`)

// isMonthOfLine reports whether s[from:to] is the month with which a line starts.
func isMonthOfLine(s string, from, to int) bool {
	return from == 0 && syslogTimePattern.get().MatchString(s[:min(len(s), to+len(". 02 15:04:05"))])
}

// isKeptID reports whether word, which follows before, is a generated ID: it has an ID's label, or the analysis found
// it as one. Its form alone does not tell it from a password.
func (r *Redactor) isKeptID(before, word string) bool {
	const maxLabel = 24
	label := before[max(0, len(before)-maxLabel):]
	if isHex(word) && cursorLabelPattern.get().MatchString(label) {
		return true
	}
	if !isGeneratedID(word) && !isHex(word) {
		return false
	}
	return (r.knownIDs[word] || idLabelPattern.get().MatchString(label)) && !endsInSecretID(before)
}

// endsInSecretID reports whether a text ends in a label such as "secret id: " or "token (id=". Such an ID may itself be
// the secret, as Vault's secret_id is.
func endsInSecretID(s string) bool {
	const maxLabel = 40
	label := lowerASCII(strings.TrimRightFunc(s[max(0, len(s)-maxLabel):], isNotLetter))
	return hasAnySuffix(label, "id", "ids") && isSecretID(strings.Join(strings.FieldsFunc(label, isNotLetter), ""))
}
