package cmd

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"zlog/internal/base/testscope"
)

func TestMan_EveryCommandHasAPage(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1767225600") // test binaries have no commit date

	dir := filepath.Join(t.TempDir(), "man")
	var errs bytes.Buffer
	if code := Main([]string{"man", dir}, strings.NewReader(""), io.Discard, &errs, builtinPack); code != exitOK {
		t.Fatalf("exit %d: %s", code, &errs)
	}

	pages := 0
	err := walkManPageCommands(rootCommand(&env{}), func(c *cobra.Command) error {
		pages++
		name := filepath.Join(dir, manPageName(c)+".1")
		page, err := os.ReadFile(name)
		if err != nil {
			return err
		}

		for _, part := range []string{".TH ", ".SH NAME\n" + escapeTroff(manPageName(c)) + " \\- ", ".SH SYNOPSIS\n"} {
			if !bytes.Contains(page, []byte(part)) {
				t.Errorf("%s: no %q", name, part)
			}
		}
		if man, err := exec.LookPath("mandoc"); err == nil && testscope.Exhaustive() {
			if out, err := exec.Command(man, "-T", "lint", "-W", "warning", name).CombinedOutput(); err != nil {
				t.Errorf("%v: %s", err, out)
			}
		}
		return nil
	})

	if err != nil || pages < 3 {
		t.Errorf("%d pages, %v", pages, err)
	}
}

func TestMan_TUIPageListsTheKeys(t *testing.T) {
	t.Parallel()
	page := string(manPage(findCommand(rootCommand(&env{}), "tui")))
	for _, want := range []string{".SH KEYS\n", ".SS Read the log\n.TP\n\\fBb u\\fR\nWrap long lines", `j/\(da k/\(ua`} {
		if !strings.Contains(page, want) {
			t.Errorf("no %q in:\n%s", want, page)
		}
	}
}

func TestEscapeTroff(t *testing.T) {
	t.Parallel()
	if got, want := escapeTroff(".so /etc/passwd\n'x \\fB -v"), "\\&.so /etc/passwd\n\\(aqx \\efB \\-v"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// Every environment variable that the code reads must be documented in zlog(1).
func TestMan_ListsEveryEnvironmentVariable(t *testing.T) {
	t.Parallel()
	documented := ""
	for _, e := range manEnvironment {
		documented += e[0] + ", "
	}
	getenv := regexp.MustCompile(`(?:os\.Getenv|os\.LookupEnv|\benv)\("([A-Z_]+)"\)`)
	for _, dir := range []string{".", "../tui"} {
		names, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(names) == 0 {
			t.Fatal(err)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range getenv.FindAllStringSubmatch(string(text), -1) {
				if v := m[1]; !strings.HasSuffix(name, "_test.go") && !strings.Contains(documented, v+", ") && v != "GOGC" && v != "SOURCE_DATE_EPOCH" {
					t.Errorf("%s reads the undocumented variable %s", name, v)
				}
			}
		}
	}
}
