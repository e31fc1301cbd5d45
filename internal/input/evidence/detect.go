package evidence

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"

	"github.com/tidwall/gjson"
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
	KindUnknownForm  Kind = "unknown-form" // evidence that cannot be extracted; never parsed or copied
	KindCollection   Kind = "collection"
	KindSummary      Kind = "evidence-summary"
	KindSecret       Kind = "secret" // a private key, an identity or an environment file; never parsed or copied

	// These are recognized by layouts.yaml, and never copied.
	KindIdentityDump  Kind = "identity-dump"
	KindTunnelStatus  Kind = "tunnel-status"
	KindHostNetwork   Kind = "host-network" // routes and adapters
	KindSupportFile   Kind = "support-file" // a standard file of a support archive that zlog does not need
	KindStackSample   Kind = "stack-sample"
	KindInspectOutput Kind = "inspect-output"
	KindMemoryDump    Kind = "memory-dump"
)

// SecretNotice tells the user why a file of KindSecret was not used.
const SecretNotice = "skipped: private keys, identity files and environment files are never used or copied"

// OtherListNotice tells the user why a file of KindOtherList was not used.
const OtherListNotice = "skipped: only lists of cluster members, terminators and edge routers are used"

// IsParsed reports whether the content of a file of this kind is used.
func (k Kind) IsParsed() bool { return k != KindSecret && k != KindOtherList && !k.IsUnused() }

// IsUnused reports whether zlog recognizes a file of this kind, but has no use for it.
func (k Kind) IsUnused() bool { return k == KindSupportFile || notAnalyzed[k] != "" }

// CanShowHealth reports whether a file of this kind is enough for a healthy verdict.
func (k Kind) CanShowHealth() bool {
	return k != KindCollection && k != KindEmptyList && k != KindHostNetwork
}

// IsClientState reports whether a file of this kind describes a client's device.
func (k Kind) IsClientState() bool {
	return k == KindIdentityDump || k == KindTunnelStatus || k == KindHostNetwork
}

// MaxBytes returns the size limit for a file of this kind.
func (k Kind) MaxBytes() int64 {
	switch k {
	case KindTerminators, KindRouters, KindSummary:
		return 64 << 20
	case KindIdentityDump, KindTunnelStatus, KindHostNetwork:
		return 16 << 20
	}
	return 1 << 20
}

var (
	// -----BEGIN EC PRIVATE KEY-----
	pemHeader = textutil.LazyRegexp(`(?m)^[ \t]*-----BEGIN ([A-Z0-9 ]*(?:CERTIFICATE|PRIVATE KEY))-----`)
	// The lines that openssl writes before a PEM block.
	pemPreamble = textutil.LazyRegexp(
		`^(?:-----BEGIN |Certificate:$|Bag Attributes|subject=|issuer=|CONNECTED\(|depth=)`)
	configVersion = textutil.LazyRegexp(`(?m)^["']?v["']?: *["']?\d`)
	configSection = textutil.LazyRegexp(`(?m)^(identity|ctrl):`)
	// The same, anywhere in a line.
	embeddedVersion = textutil.LazyRegexp(`(?:^|[\s"']|\\n)v: *["']?3(?:[\s"']|\\[nr])`)
	yamlKey         = textutil.LazyRegexp(`^["']?[\w.<-]+["']?:(?:\s|$)`)
	jsonFirstKey    = textutil.LazyRegexp(`^\{\s*"(\w+)"\s*:\s*("[^"]*"|\[\s*\]|\[|\{)`)
)

// Detect returns the kind of evidence in a file, given its name and its start as UTF-8, or "" if there is none.
func Detect(name string, head []byte) Kind {
	kind, _ := Inspect(name, head)
	return kind
}

// Inspect is like Detect, but also returns the text around the evidence, which tells whether a log quotes it.
func Inspect(name string, head []byte) (kind Kind, other []byte) {
	if ext := strings.ToLower(path.Ext(name)); ext == ".env" || ext == ".key" {
		return KindSecret, nil
	}
	if !isDER(head) && !slices.ContainsFunc(markers, func(m string) bool { return bytes.Contains(head, []byte(m)) }) {
		return "", nil
	}
	s := split(name, head)
	return s.kind(), s.other
}

// markers are texts of which all evidence has at least one. Most logs have none, and need not be split.
var markers = []string{
	"v:", `v":`, "v':", "ctrl:", "VOTER", "-----BEGIN", encodedPEMStart, `"data"`, `"id"`, `"schema"`, `"ztAPI`,
	`"edgeIdentities"`, `"_links"`,
}

// NeedsWholeFile reports whether a file may be evidence although its first kilobytes do not show it, as with YAML that
// starts with many comments or with other Kubernetes objects.
func NeedsWholeFile(name string, head []byte) bool {
	onlyComments := firstContentLine(head) == nil && bytes.Contains(head, []byte("#"))
	if KindByName(name) != "" || onlyComments {
		return true
	}
	return bytes.Contains(head, []byte("apiVersion")) && manifestStart().Match(head)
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

func isConfig(name string, text []byte) bool {
	if !bytes.Contains(text, []byte("ctrl:")) && !bytes.Contains(text, []byte("identity:")) &&
		KindByName(name) != KindConfig {
		return false
	}
	sections := len(configSection().FindAll(text, 2))
	if configVersion().Match(text) {
		return sections > 0 || KindByName(name) == KindConfig
	}
	return sections == 2
}

// resemblesConfig reports whether text has the required keys of a configuration, in any form.
func resemblesConfig(text []byte) bool {
	return bytes.Contains(text, []byte("ctrl:")) && bytes.Contains(text, []byte("identity:")) &&
		embeddedVersion().Match(text)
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

// jsonHeadBytes is how much of a JSON value decides its kind.
const jsonHeadBytes = 8 << 10

// mayStartEvidence reports whether a JSON value is worth decoding, judging by its first key.
func mayStartEvidence(head []byte) bool {
	if head[0] == '[' {
		return detectRows(head) != ""
	}
	first := jsonFirstKey().FindSubmatch(head[:min(len(head), 256)])
	return first != nil &&
		slices.Contains([]string{"schema", "ztAPI", "ztAPIs", "edgeIdentities", "id", "data", "meta"}, string(first[1]))
}

func detectJSON(head []byte) Kind {
	if head[0] == '[' {
		return detectRows(head)
	}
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
	case has(`"_links"`), has(`"totalCount"`) && has(`"pagination"`) && has(`"name"`):
		return KindOtherList
	case len(head) < 2<<10: // the whole file
		if _, err := firstJSONValue(head); err != nil {
			return KindEmptyList
		}
	}
	return ""
}

// detectRows recognizes the rows of a list without the object around them, as "jq .data" prints them. Logs can be
// arrays too, so only the keys of the first row count.
func detectRows(head []byte) Kind {
	row := gjson.GetBytes(head, "0")
	has := func(key string) bool { return row.Get(key).Exists() }
	switch {
	case has("msg") || !has("id") && !has("_links"):
		return ""
	case has("voter") && has("address"):
		return KindMembers
	case has("routerId") && has("serviceId") && has("binding"):
		return KindTerminators
	case has("isOnline") || strings.HasPrefix(row.Get("_links.self.href").Str, "./edge-routers/"):
		return KindRouters
	case has("_links.self.href"):
		return KindOtherList
	}
	return ""
}

// HasPrivateKey reports whether text contains a PEM private key.
func HasPrivateKey(text []byte) bool { return bytes.Contains(text, []byte("PRIVATE KEY-----")) }
