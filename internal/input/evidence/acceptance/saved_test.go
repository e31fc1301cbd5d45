package acceptance

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	"golang.org/x/text/encoding/charmap"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// savedForm is a way in which a file reaches zlog. save returns "" if it does not apply to the kind.
type savedForm struct {
	name  string
	shift int // by how many lines it moves the content, or movesLines
	save  func(name string, kind evidence.Kind, text string) string
}

const movesLines = -1

func eachLine(prefix, text string) string {
	return prefix + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+prefix) + "\n"
}

func anyKind(save func(string) string) func(string, evidence.Kind, string) string {
	return func(_ string, _ evidence.Kind, text string) string { return save(text) }
}

func around(before, after string) func(string, evidence.Kind, string) string {
	return anyKind(func(text string) string { return before + text + after })
}

func only(kind evidence.Kind, save func(name, text string) string) func(string, evidence.Kind, string) string {
	return func(name string, k evidence.Kind, text string) string {
		if k != kind {
			return ""
		}
		return save(name, text)
	}
}

func before(kind evidence.Kind, preamble string) func(string, evidence.Kind, string) string {
	return only(kind, func(_, text string) string { return preamble + text })
}

func onlyJSON(save func(string) string) func(string, evidence.Kind, string) string {
	return func(_ string, _ evidence.Kind, text string) string {
		if text[0] != '{' {
			return ""
		}
		return save(text)
	}
}

func codePage(page *charmap.Charmap) func(string, evidence.Kind, string) string {
	return anyKind(func(text string) string {
		text, _ = page.NewDecoder().String(text)
		return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
	})
}

func toBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func quoted(text string) string {
	data, _ := json.Marshal(text)
	return string(data)
}

func manifest(kind, key, value string) string {
	return "apiVersion: v1\ndata:\n  " + key + ": " + value + "\nkind: " + kind + "\nmetadata:\n  name: ziti\n"
}

func savedForms() []savedForm {
	const config, certificates = evidence.KindConfig, evidence.KindCertificates
	const service = "---\napiVersion: v1\nkind: Service\nmetadata:\n  name: ziti\n"
	return []savedForm{
		{"prompt", 1, around("$ show it\n", "$ \n")},
		{"login", 5, around("Welcome to Ubuntu 24.04 LTS\n * Support: none\nLast login: Mon May  4 11:00:01 2026\n"+
			"[sudo] password for ops:\nroot@host:/srv# show it\n", "root@host:/srv# exit\nlogout\n")},
		{"Red Hat prompt", 1, around("[ops@host ~]$ show it\n", "[ops@host ~]$\n")},
		{"PowerShell prompt", 1, around("PS C:\\Users\\ops> show it\n", "PS C:\\Users\\ops>\n")},
		{"kubectl exec", 1, around("Defaulted container \"ziti\" out of: ziti, init (init)\n", "")},
		{"Markdown", 2, around("Here it is:\n```text\n", "```\nThanks!\n")},
		{"quoted", 0, anyKind(func(text string) string { return eachLine("> ", text) })},
		{"pdsh", 0, anyKind(func(text string) string { return eachLine("host-7: ", text) })},
		{"indented", 0, anyKind(func(text string) string { return eachLine("    ", text) })},
		{"no-break spaces", 0, anyKind(strings.NewReplacer(" ", "\u00a0").Replace)},
		{"code page 437", 0, codePage(charmap.CodePage437)},
		{"code page 850", 0, codePage(charmap.CodePage850)},
		{"code page 1252", 0, codePage(charmap.Windows1252)},
		{"ASCII", 0, anyKind(func(text string) string { return regexp.MustCompile(`[^\x00-\x7f]`).ReplaceAllString(text, "???") })},
		{"jq -C", 0, onlyJSON(func(text string) string {
			return "\x1b[1;39m" + regexp.MustCompile(`"\w+"`).ReplaceAllString(text, "\x1b[34;1m$0\x1b[0m")
		})},
		{"jq -c after a prompt", movesLines, onlyJSON(func(text string) string { return "$ jq -c\n" + gjson.Get(text, "@ugly").Raw })},
		{"jq .data", movesLines, onlyJSON(func(text string) string {
			if gjson.Get(text, "meta.pagination.totalCount").Int() > gjson.Get(text, "data.#").Int() {
				return "" // it would lose the only sign of a missing page
			}
			return gjson.Get(text, "data|@pretty").Raw
		})},
		{"YAML directive", 2, before(config, "%YAML 1.2\n---\n")},
		{"anchor first", 2, before(config, "x-common: &common\n  binding: edge\n")},
		{"long comments", 1000, before(config, strings.Repeat("# a comment\n", 1000))},
		{"ConfigMap", 3, only(config, func(name, text string) string {
			return manifest("ConfigMap", name, "|\n"+eachLine("    ", text))
		})},
		{"Helm", 1004, only(config, func(name, text string) string {
			return strings.Repeat(service, 200) + "---\n" + manifest("ConfigMap", name, "|-\n"+eachLine("    ", text)) + service
		})},
		{"ConfigMap with a quoted value", movesLines, only(config, func(name, text string) string {
			return manifest("ConfigMap", name, quoted(text))
		})},
		{"list of ConfigMaps as JSON", movesLines, only(config, func(_, text string) string {
			return `{"apiVersion": "v1", "items": [{"data": {"a": ` + quoted(text) + "},\n\"kind\": \"ConfigMap\"}]}"
		})},
		{"base64", movesLines, only(certificates, func(_, text string) string { return toBase64(text) })},
		{"Secret", movesLines, only(certificates, func(name, text string) string {
			return manifest("Secret", name[strings.LastIndex(name, "/")+1:], toBase64(text)+"\n  tls.key: "+toBase64(root.keyPEM()))
		})},
		{"DER", movesLines, only(certificates, func(_, text string) string {
			if block, rest := pem.Decode([]byte(text)); len(rest) == 0 {
				return string(block.Bytes)
			}
			return ""
		})},
	}
}

// apply returns the files with the evidence among them saved in this form, and the names of those that changed.
func (form savedForm) apply(input files) (out files, changed map[string]bool) {
	out, changed = input.with(), map[string]bool{}
	for name, text := range input {
		if kind := evidence.Detect(name, []byte(text)); kind != "" && kind.IsParsed() {
			if saved := form.save(name, kind, text); saved != "" && saved != text {
				out[name], changed[name] = saved, true
			}
		}
	}
	return out, changed
}

// outcomes describes the result of every check, with the cited lines of some files moved by shift.
func outcomes(t *testing.T, input files, changed map[string]bool, shift int) []string {
	t.Helper()
	var set evidence.Set
	for _, name := range sortedNames(input) {
		data := bytes.TrimPrefix([]byte(input[name]), []byte("\ufeff"))
		if kind := evidence.Detect(name, data); kind != "" {
			if err := set.Add(name, kind, data); err != nil {
				t.Error(err)
			}
		}
	}
	report := set.Check(evidence.Logs{End: logTime}, nil)
	lines := []string{fmt.Sprint(report.Skipped)}
	for _, o := range report.Outcomes {
		lines = append(lines, fmt.Sprint(o.Check, o.Failed, o.Nodes, o.Values))
		for _, c := range o.Cited {
			if changed[c.Source] && shift == movesLines {
				c.Line = 0
			} else if changed[c.Source] {
				c.Line += shift
			}
			lines = append(lines, fmt.Sprint(c))
		}
	}
	return lines
}

func sortedNames(f files) (names []string) {
	for name := range f {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

func TestSavedForms_GiveTheSameOutcomesAndCitations(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	for _, form := range savedForms() {
		t.Run(form.name, func(t *testing.T) {
			t.Parallel()
			tried := 0
			for _, test := range allCases() {
				saved, changed := form.apply(test.files)
				if tried += len(changed); len(changed) == 0 {
					continue
				}
				got, want := outcomes(t, saved, changed, min(form.shift, 0)), outcomes(t, test.files, changed, form.shift)
				if !slices.Equal(got, want) {
					t.Fatalf("%s:\ngot  %q\nwant %q", test.name, got, want)
				}
			}
			if tried == 0 {
				t.Error("the form applies to no file")
			}
		})
	}
}

func TestSavedForms_AreFoundInADirectory(t *testing.T) {
	for _, form := range testscope.Sample(t, savedForms(), 3) {
		saved, _ := form.apply(faulty())
		result := analyze(t, saved.write(t)).Result
		if got := failedIDs(result); len(got) != 3 || len(result.Sources) != len(saved) ||
			slices.ContainsFunc(result.Sources, func(s diagnosis.Source) bool { return !s.Evidence || s.Error != "" }) {
			t.Errorf("%s: got %v from %+v", form.name, got, result.Sources)
		}
	}
}

func TestSavedForms_ScrubbedCopyHasNoSecretAndTheSameFailures(t *testing.T) {
	for _, form := range testscope.Sample(t, savedForms(), 3) {
		saved, _ := form.apply(secrets())
		for name, text := range saved {
			data := bytes.TrimPrefix([]byte(text), []byte("\ufeff"))
			kind := evidence.Detect(name, data)
			data, err := evidence.Scrub(kind, data)
			if kind == "" || err != nil || containsSecret(string(data)) || bytes.Contains(data, []byte("LS0tLS1")) {
				t.Errorf("%s: %s is %q: %v\n%s", form.name, name, kind, err, data)
			}
			saved[name] = string(data)
		}
		if got := failedIDs(analyze(t, saved.with().write(t)).Result); len(got) != 3 {
			t.Errorf("%s: the copies yield %v", form.name, got)
		}
	}
}

func TestSavedForms_SeveralOutputsInOneFile(t *testing.T) {
	routers := entityList(1, edgeRouter("pier", false))
	east, west := strings.SplitAfter(eachLine("east: ", members("east leader", "west down", "north")), "\n"),
		strings.SplitAfter(eachLine("north: ", members("east leader", "west down", "north")), "\n")
	var interleaved string
	for i := range east {
		interleaved += west[i] + east[i]
	}
	for name, test := range map[string]struct {
		input files
		want  evidence.Check
	}{
		"pages": {files{"r.json": routers, "t.json": entityList(2, terminator("payroll", "pier")) +
			entityList(2, terminator("billing", "pier"))}, evidence.OfflineRouters},
		"commands": {files{"session.txt": "$ list\n" + routers + "$ list\n" + entityList(1, terminator("payroll", "pier"))},
			evidence.OfflineRouters},
		"hosts": {files{"all.txt": interleaved}, evidence.VoterDisconnected},
		"manifests": {files{"all.yaml": manifest("ConfigMap", "gate.yml", quoted(router()["gate.yml"])) + "---\n" +
			manifest("Secret", "gate.server.cert", toBase64(issue(root, "Rk4pW9", "", sans("x.example")).pem()))},
			evidence.HostNotInSANs},
	} {
		if got := failedIDs(analyze(t, test.input.write(t)).Result); !slices.Equal(got, []string{string(test.want)}) {
			t.Errorf("%s: got %v, want %s", name, got, test.want)
		}
	}
}
