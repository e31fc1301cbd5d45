package evidence

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/base/yamlout"

	"github.com/tidwall/gjson"
	"go.yaml.in/yaml/v4"
)

// secretPlaceholder is the placeholder text that replaces a secret in a scrubbed file.
const secretPlaceholder = "REMOVED"

// Scrub returns the configurations, certificates and lists in a file, without their secrets and without the text around
// them. Lines of configurations and lists keep their numbers, so a citation of the copy also applies to the original.
// A file that cannot be parsed cannot be scrubbed, and neither can a kind without a scrub function.
func Scrub(kind Kind, data []byte) ([]byte, error) {
	if spec := kind.spec(); spec.kind != "" && spec.parse == nil {
		return nil, nil
	} else if spec.scrub == nil {
		return nil, fmt.Errorf("secrets cannot be removed from this type of file (%s); leave it out", kind)
	}

	canCopy, _ := kind.CanCopy()
	var out []byte
	var commands []string // the lines that printed a member list
	line := 1
	for _, p := range partsOf("", kind, data).parts {
		// What cannot be redacted, such as a certificate, is not copied along with other parts.
		if ok, _ := p.kind.CanCopy(); p.kind != kind && !(ok && canCopy) {
			continue
		}

		text, err := p.kind.spec().scrub(p.text)
		if err != nil {
			return nil, err
		}

		// Pad the output, so that the part starts on its original line.
		start := len(out)
		if start > 0 && out[start-1] != '\n' {
			out = append(out, '\n')
		}
		if kind != KindCertificates {
			gap := p.Line - line - countLines(out[start:])
			if p.command.entity == memberEntity && gap > 0 {
				commands = append(commands, p.command.line)
				out = append(out, p.command.scrubbed(slices.Index(commands, p.command.line)+1)...)
				gap--
			} else if start > 0 && (gap > 0 || p.kind == KindConfig) {
				out = append(out, "---\n"...)
				gap--
			}
			out = append(out, strings.Repeat("\n", max(gap, 0))...)
		}

		out = append(out, text...)
		line += countLines(out[start:])
	}
	return out, nil
}

// scrubbed returns a line in place of the command that printed a member list. It keeps whose list that is, and a number
// that is the same if the command was repeated. The prompt and the other arguments may be private.
func (c command) scrubbed(number int) string {
	selector := ""
	if c.controller != "" {
		selector = " --app-id " + c.controller
	}
	return fmt.Sprintf("$ ziti agent cluster list%s # %d\n", selector, number)
}

// keepAll scrubs a kind that has no place for a secret.
func keepAll(text []byte) ([]byte, error) {
	if !bytes.HasSuffix(text, []byte("\n")) {
		return slices.Concat(text, []byte("\n")), nil
	}
	return text, nil
}

func scrubCertificates(text []byte) ([]byte, error) {
	certificates, err := parseCertificates("", text)
	return encodePEM(certificates), err
}

var (
	secretKey = textutil.LazyRegexp(`(?i)pass|pwd|secret|token|jwt|credential|authoriz|^auth$|header|cookie|pin$|dsn|` +
		`connection_?string|^env`)
	keySetting = textutil.LazyRegexp(`(?i)key$`)
	keyPath    = textutil.LazyRegexp(`^[^=+]*\.\w{1,4}$`)
	// A private key or a JWT under any key.
	secretValue = textutil.LazyRegexp(`PRIVATE KEY|eyJ[\w-]{8,}\.|(?i:bearer |password=|secret=|token=)`)
	// amqp://user:password@host/path?query
	urlPattern = textutil.LazyRegexp(`(?s)^([a-zA-Z][\w+.-]*://)(?:.*@)?([^/?#]*).*$`)
)

// scrubConfig removes comments, which often hold old values, and every value that could be a secret.
func scrubConfig(data []byte) ([]byte, error) {
	root, err := parseYAML(data)
	if err != nil {
		return nil, err
	}

	scrubNode(root, "", false)
	encoded, err := yamlout.Encode(root)
	if err != nil {
		return nil, fmt.Errorf("encode YAML: %w", err)
	}

	copied, err := parseYAML(encoded)
	if err != nil {
		return nil, err
	}
	original := map[int]int{}
	mapLines(copied, root, original)

	// Insert blank lines, so that each setting is on its original line.
	var out []byte
	number := 0
	written := 0
	for line := range bytes.Lines(encoded) {
		number++
		for written++; written < original[number]; written++ {
			out = append(out, '\n')
		}
		out = append(out, line...)
	}
	return out, nil
}

func scrubNode(n *yaml.Node, key string, secret bool) {
	n.HeadComment = ""
	n.LineComment = ""
	n.FootComment = ""
	secret = secret || secretKey().MatchString(key)

	switch n.Kind {
	case yaml.MappingNode:
		for i := 0; i+1 < len(n.Content); i += 2 {
			scrubNode(n.Content[i], "", false)
			scrubNode(n.Content[i+1], n.Content[i].Value, secret)
		}
	case yaml.SequenceNode:
		for _, item := range n.Content {
			scrubNode(item, key, secret)
		}
	case yaml.AliasNode:
		// The value is stored at its anchor, whose own key may look harmless.
		if n.Alias.Kind == yaml.ScalarNode {
			scrubNode(n.Alias, key, secret)
		}
	case yaml.ScalarNode:
		if value := scrubValue(key, n.Value, secret); value != n.Value {
			n.Value = value
			n.Tag = "!!str"
			n.Style = 0
		}
	}
}

func scrubValue(key, value string, secret bool) string {
	switch {
	case value == "" || value == "true" || value == "false":
		return value
	case secret, keySetting().MatchString(key) && !(isFileName(value) && keyPath().MatchString(value)):
		return secretPlaceholder
	case strings.Contains(value, certificateBegin):
		if certificates, err := parseCertificates("", []byte(value)); err == nil {
			return "pem:" + string(encodePEM(certificates))
		}
		return secretPlaceholder
	case secretValue().MatchString(value):
		return secretPlaceholder
	case !strings.HasPrefix(value, "file:") && !strings.HasPrefix(value, "spiffe:"):
		// Credentials can be in the user information, the path or the query of a URL.
		return urlPattern().ReplaceAllString(value, "$1$2")
	}
	return value
}

// mapLines records the original line of the first node on each line of a re-encoded copy.
func mapLines(copied, original *yaml.Node, lines map[int]int) {
	if _, ok := lines[copied.Line]; !ok {
		lines[copied.Line] = original.Line
	}
	for i := range min(len(copied.Content), len(original.Content)) {
		mapLines(copied.Content[i], original.Content[i], lines)
	}
}

// nonSecretListFields are the fields of terminators, routers and links that are known to hold no secret.
var nonSecretListFields = []string{
	"_links", "id", "name", "createdAt", "updatedAt", "cost",
	"serviceId", "service", "routerId", "router", "binding", "address", "identity", "precedence", "dynamicCost",
	"hostname", "isOnline", "isVerified", "isTunnelerEnabled", "disabled", "noTraversal", "syncStatus",
	"fingerprint", "unverifiedFingerprint", "roleAttributes", "supportedProtocols", "versionInfo",
	"connected", "sourceRouter", "destRouter", "state", "down", "protocol", "staticCost", "sourceLatency",
	"destLatency", "iteration",
}

// scrubList returns a copy of a JSON list in which every field that is not known to be free of secrets is
// null. That includes enrollment tokens, tags and application data.
func scrubList(data []byte) ([]byte, error) {
	data, err := firstJSONValue(data)
	if err != nil {
		return nil, err
	}

	var out []byte
	copied := 0
	rowsOf(string(data)).ForEach(func(_, row gjson.Result) bool {
		row.ForEach(func(key, value gjson.Result) bool {
			if !slices.Contains(nonSecretListFields, key.Str) {
				out = append(append(out, data[copied:value.Index]...), "null"...)
				out = append(out, strings.Repeat("\n", strings.Count(value.Raw, "\n"))...)
				copied = value.Index + len(value.Raw)
			}
			return true
		})
		return true
	})
	return append(append(out, data[copied:]...), '\n'), nil
}

// TruncateAtSecret returns a line of free text, such as an error message, cut off before anything that looks like a
// secret.
func TruncateAtSecret(line string) string {
	if at := secretValue().FindStringIndex(line); at != nil {
		return line[:at[0]] + secretPlaceholder
	}
	return line
}
