package parser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// errorsOf returns all errors from finding and reading some paths.
func errorsOf(t *testing.T, paths ...string) (all string) {
	t.Helper()
	sources, errs := Expand(paths, nil, Limits{})
	for _, err := range errs {
		all += err.Error()
	}
	for _, s := range sources {
		for _, summary := range s.Read(t.Context(), Options{}, func(*event.Event) {}) {
			all += summary.Error
		}
	}
	return all
}

func writeFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestSkippedFile_IsNamedOnlyIfItMayHoldLogs(t *testing.T) {
	word := func(text string) string {
		return string(zipOf(t, archiveMember{name: "word/document.xml", text: `<w:p w:date="10:00:00">` + text + "</w:p>"}))
	}
	writer := string(zipOf(t, archiveMember{name: "mimetype", text: "application/vnd.oasis.opendocument.text"},
		archiveMember{name: "content.xml", text: oneRecord}))

	for name, c := range map[string]struct{ text, want string }{
		"pasted.docx":    {word(oneRecord), documentRemedy},
		"uptime.docx":    {word(undatedLine(1)), documentRemedy},
		"pasted.odt":     {writer, documentRemedy},
		"pasted.rtf":     {`{\rtf1\ansi ` + oneRecord, documentRemedy},
		"router-log.pdf": {"%PDF-1.7\n", documentRemedy},
		"System.evtx":    {"ElfFile\x00\x00", "Event Viewer"},
		"logs.rar":       {"Rar!\x1a\x07\x01\x00", "unpack it first"},
		"ticket.md":      {"It fails:\n" + strings.Repeat(oneRecord, 5), errMisnamedLog.Error()},
		"mail.eml":       {strings.Repeat("Received: by mail\n", 30) + strings.Repeat(oneRecord, 30), errMisnamedLog.Error()},

		"agenda.docx":    {word("Upgrade the routers"), ""},
		"window.docx":    {word("It starts at 20:00:00"), ""},
		"memo.rtf":       {`{\rtf1\ansi Please call me back}`, ""},
		"change-log.pdf": {"%PDF-1.7\n", ""},
		"quote.md":       {"It fails:\n" + oneRecord, ""},
		"catalog.pdf":    {"%PDF-1.7\n", ""},
		"notes.md":       {"It fails since Monday.\n", ""},
		"README.md":      {oneRecord, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			archive := tarOf(t, archiveMember{name: "a.log", text: oneRecord}, archiveMember{name: name, text: c.text})
			writeFiles(t, map[string]string{"logs/a.log": oneRecord, "logs/" + name: c.text, "logs.tar": string(archive)})

			for _, path := range []string{"logs", "logs.tar"} {
				got := errorsOf(t, path)
				if isNamed := strings.Contains(got, name); isNamed != (c.want != "") || !strings.Contains(got, c.want) {
					t.Errorf("%s: got %q, want %q", path, got, c.want)
				}
			}
			if got := errorsOf(t, "logs/"+name); strings.HasSuffix(name, ".docx") && !strings.Contains(got, documentRemedy) {
				t.Errorf("as an argument: got %q", got)
			}
		})
	}
}

func TestExpand_NamesLinkToUnreadLogs(t *testing.T) {
	for _, c := range []struct {
		target  string
		paths   []string
		isNamed bool
	}{
		{"../disk", []string{"logs"}, true},
		{"../disk", []string{"logs/**"}, true},
		{"../disk", []string{"logs", "logs/link"}, false},
		{"../pictures", []string{"logs"}, false},
		{"today", []string{"logs"}, false},
		{"..", []string{"logs"}, false},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeFiles(t, map[string]string{"logs/today/a.log": oneRecord, "disk/b.log": oneRecord, "pictures/a.svg": "<svg>", "pictures/notes.txt": "hello\n"})
			if err := os.Symlink(c.target, "logs/link"); err != nil {
				t.Skip(err)
			}
			if got := errorsOf(t, c.paths...); strings.Contains(got, "link: "+errLinkSkipped.Error()) != c.isNamed {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestSkippedFile_LogInHiddenDirectoryOfArchiveIsNamed(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{"home.tar": string(tarOf(t,
		archiveMember{name: ".ziti/ctrl.log", text: oneRecord}, archiveMember{name: ".git/logs/HEAD", text: "0 1 commit\n"},
		archiveMember{name: "__MACOSX/._ctrl.log", text: oneRecord},
	))})
	if got := errorsOf(t, "home.tar"); strings.Count(got, errHiddenLog.Error()) != 1 || !strings.Contains(got, ".ziti/") {
		t.Errorf("got %q", got)
	}
}
