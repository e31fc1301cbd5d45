package evidence

import (
	"bytes"
	"encoding/json"
	"path"
	"slices"
	"strings"
	"sync"

	"zlog/internal/base/textutil"
)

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
	if !isDER(head) && !containsAny(head, markers()) {
		return "", nil
	}
	s := split(name, head)
	return s.kind(), s.other
}

// markers returns texts of which all evidence has at least one.
var markers = sync.OnceValue(func() (all []string) {
	for _, spec := range kinds {
		all = append(all, spec.markers...)
	}
	for _, marker := range all { // Inspect sees the text before normalize does
		all = append(all, strings.ReplaceAll(marker, " ", "\u00a0"))
	}
	slices.Sort(all)
	return slices.Compact(all)
})

func containsAny(data []byte, texts []string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return bytes.Contains(data, []byte(text)) })
}

// sessionMarkers are texts of which a log with output of the ziti CLI has at least one.
var sessionMarkers = []string{
	"results: ", "╭─", "Common Routers", "Adjust service", `"totalCount"`, "show config", validationStart, ", fixed: ",
}

// CutFromLog returns a UTF-8 log with blank lines in place of the output of the ziti CLI, and the kind of that output.
// The kind is "" if there is none.
func CutFromLog(name string, log []byte) (rest []byte, kind Kind) {
	if rest := WithoutStatuses(log); rest != nil {
		return rest, KindTunnelStatus
	}
	if !containsAny(log, sessionMarkers) {
		return log, ""
	}
	s := split(name, log)
	s.parts = slices.DeleteFunc(s.parts, isLeftInLog)
	if len(s.parts) == 0 {
		return log, ""
	}

	parts := s.parts
	number := 0
	end := s.parts[0].lastLine()
	return editLines(log, func(line []byte) []byte {
		number++
		for len(parts) > 0 && end < number {
			parts = parts[1:]
			if len(parts) > 0 {
				end = parts[0].lastLine()
			}
		}

		switch {
		case len(parts) == 0 || number < parts[0].Line:
			return line
		case number == parts[0].Line && parts[0].command != command{}:
			return []byte("$\n") // a prompt shows that the command returned without an error
		}
		return []byte("\n")
	}), s.kind()
}

// isLeftInLog reports whether a part stays in the log around it. Malformed JSON has no end, and could hide the rest.
func isLeftInLog(p part) bool {
	if p.kind == KindMembers && !jsonStart().Match(p.text) { // only a single table has its command
		return p.command.entity != memberEntity
	}
	return !p.kind.spec().inLogs || p.kind.spec().isJSON != nil && !json.Valid(p.text)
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

// listName matches a name under which the output of a list command is saved, such as ctrl1-members.txt.
var listName = textutil.LazyRegexp(`(?i)(?:member|cluster|raft|list|routers|terminators|links)[^./]*\.(?:txt|json)$`)

// IsNamedLikeList reports whether a file should hold a list from the ziti CLI.
func IsNamedLikeList(name string) bool { return listName().MatchString(name) }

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

// HasPrivateKey reports whether text contains a PEM private key.
func HasPrivateKey(text []byte) bool { return bytes.Contains(text, []byte("PRIVATE KEY-----")) }
