package evidence

import (
	"bytes"
	"path"
	"regexp"
	"strings"
	"sync"
)

// Kind is a type of evidence file. It appears as a source's format in reports.
type Kind string

// The kinds of evidence.
const (
	KindConfig       Kind = "configuration"
	KindCertificates Kind = "certificates"
	KindMembers      Kind = "member-list"
	KindTerminators  Kind = "terminator-list"
	KindRouters      Kind = "edge-router-list"
	KindEmptyList    Kind = "empty-list"   // has no complete row from which to tell its type
	KindOtherList    Kind = "other-list"   // of entities that no check uses, such as identities; never parsed or copied
	KindUnknownForm  Kind = "unknown-form" // resembles a configuration, but cannot be extracted; never parsed or copied
	KindCollection   Kind = "collection"
	KindSummary      Kind = "evidence-summary"
	KindSecret       Kind = "secret" // a private key, an identity or an environment file; never parsed or copied
)

// SecretNotice tells the user why a file of KindSecret was not used.
const SecretNotice = "skipped: private keys, identity files and environment files are never used or copied"

// OtherListNotice tells the user why a file of KindOtherList was not used.
const OtherListNotice = "skipped: only lists of cluster members, terminators and edge routers are used"

// MaxBytes returns the size limit for a file of this kind.
func (k Kind) MaxBytes() int64 {
	switch k {
	case KindTerminators, KindRouters, KindSummary:
		return 64 << 20
	}
	return 1 << 20
}

func lazyRegexp(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

var (
	// │ ID    │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │
	memberHeader = lazyRegexp(`(?i)^[│|] *ID *[│|] *ADDRESS *[│|] *VOTER *[│|]`)
	// -----BEGIN EC PRIVATE KEY-----
	pemHeader = lazyRegexp(`(?m)^[ \t]*-----BEGIN ([A-Z0-9 ]*(?:CERTIFICATE|PRIVATE KEY))-----`)
	// The lines that openssl writes before a PEM block.
	pemPreamble   = lazyRegexp(`^(?:-----BEGIN |Certificate:$|Bag Attributes|subject=|issuer=|CONNECTED\(|depth=)`)
	configVersion = lazyRegexp(`(?m)^["']?v["']?: *["']?\d`)
	configSection = lazyRegexp(`(?m)^(identity|ctrl):`)
	yamlStart     = lazyRegexp(`^(?:---|["']?\w+["']?:(?:\s|$))`)
	jsonFirstKey  = lazyRegexp(`^\{\s*"(\w+)"\s*:\s*("[^"]*"|\[\s*\]|\[|\{)`)
	ansiColor     = lazyRegexp(`\x1b\[[0-9;]*m`)
)

// Detect returns the kind of a file, given its name and its first few kilobytes as UTF-8. It returns "" for
// anything else, including a log that quotes evidence.
func Detect(name string, head []byte) Kind {
	ext := strings.ToLower(path.Ext(name))
	head = bytes.TrimSpace(head)
	first := leadingLines(head, 5)
	switch {
	case ext == ".env" || ext == ".key":
		return KindSecret
	case len(first) == 0:
		return ""
	case head[0] == '{':
		return detectJSON(head)
	case yamlStart().MatchString(first[0]) && isConfig(ext, head):
		return KindConfig
	case bytes.Contains(head, []byte("-----BEGIN ")) &&
		(pemPreamble().MatchString(first[0]) || KindByName(name) == KindCertificates):
		return detectPEM(head)
	}
	for _, line := range first {
		if strings.Contains(line, "VOTER") && memberHeader().MatchString(ansiColor().ReplaceAllString(line, "")) {
			return KindMembers
		}
	}
	return ""
}

// KindByName returns the kind that a file's extension suggests, or "".
func KindByName(name string) Kind {
	switch strings.ToLower(path.Ext(name)) {
	case ".pem", ".crt", ".cert", ".cer", ".cas":
		return KindCertificates
	case ".yml", ".yaml":
		return KindConfig
	}
	return ""
}

// leadingLines returns up to n trimmed lines that are neither blank nor comments.
func leadingLines(text []byte, n int) []string {
	var lines []string
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) > 0 && line[0] != '#' {
			if lines = append(lines, string(line[:min(len(line), 200)])); len(lines) == n {
				break
			}
		}
	}
	return lines
}

func isConfig(ext string, head []byte) bool {
	sections := len(configSection().FindAll(head, 2))
	if configVersion().Match(head) {
		return sections > 0 || ext == ".yml" || ext == ".yaml"
	}
	return sections == 2
}

func detectPEM(head []byte) Kind {
	var kind Kind
	for _, block := range pemHeader().FindAllSubmatch(head, -1) {
		if string(block[1]) == "CERTIFICATE" {
			return KindCertificates
		}
		if bytes.HasSuffix(block[1], []byte("KEY")) {
			kind = KindSecret
		}
	}
	return kind
}

func detectJSON(head []byte) Kind {
	first := jsonFirstKey().FindSubmatch(head[:min(len(head), 256)])
	if first == nil {
		return ""
	}
	has := func(text string) bool { return bytes.Contains(head, []byte(text)) }
	switch key, value := string(first[1]), string(first[2]); {
	case key == "schema" && value == `"`+CollectionSchema+`"`:
		return KindCollection
	case key == "schema" && value == `"`+summarySchema+`"`:
		return KindSummary
	case key == "ztAPI", key == "ztAPIs", key == "edgeIdentities", key == "id" && value == "{" && has("PRIVATE KEY"):
		return KindSecret
	case key == "data" && value[0] == '[', key == "meta" && has(`"data"`):
		return detectList(head, key == "data" && value != "[")
	}
	return ""
}

// detectList recognizes the output of "ziti ... list -j" by the fields of its first row.
func detectList(head []byte, empty bool) Kind {
	has := func(text string) bool { return bytes.Contains(head, []byte(text)) }
	switch {
	case empty && has(`"pagination"`):
		return KindEmptyList
	case empty && len(bytes.Join(bytes.Fields(head), nil)) == len(`{"data":[]}`), has(`"voter"`),
		has(`"address"`) && has(`"leader"`):
		return KindMembers
	case has(`"./terminators/`) && !has(`"./circuits/`), has(`"routerId"`) && has(`"serviceId"`) && has(`"binding"`):
		return KindTerminators
	case has(`"./edge-routers/`), has(`"isOnline"`):
		return KindRouters
	case len(head) < 2<<10: // the whole file
		if _, err := firstJSONValue(head); err != nil {
			return KindEmptyList
		}
	}
	return ""
}

// HasPrivateKey reports whether text contains a PEM private key.
func HasPrivateKey(text []byte) bool { return bytes.Contains(text, []byte("PRIVATE KEY-----")) }
