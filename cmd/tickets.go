package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/report"
)

// ticketsOf gives the tickets among paths if there are several and nothing else, but the texts that bundle --issue wrote beside them. They
// are of different customers, and each is judged by itself.
func ticketsOf(paths []string) []string {
	var found, others []string
	for _, p := range paths {
		if isTicket(p) {
			found = append(found, p)
		} else {
			others = append(others, p)
		}
	}
	beside := func(text string) bool {
		return slices.ContainsFunc(found, func(t string) bool { return issueText(t) == text })
	}
	if len(found) < 2 || slices.ContainsFunc(others, func(p string) bool { return !beside(p) }) {
		return nil
	}
	return found
}

var errEnough = errors.New("enough was read")

// isTicket looks for a ticket's manifest, among the first files alone: an archive of logs may be large.
func isTicket(name string) bool {
	info, err := os.Stat(name)
	switch {
	case err != nil:
		return false
	case info.IsDir():
		return slices.ContainsFunc([]string{"manifest.json", "ticket/manifest.json"}, func(file string) bool {
			return isManifest(bytes.NewReader(fileio.Head(filepath.Join(name, file))))
		})
	case !info.Mode().IsRegular() || !slices.Contains([]string{".gz", ".tgz", ".tar", ".zip"}, strings.ToLower(filepath.Ext(name))):
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	found, files := false, 0
	_ = openBundle(io.NewSectionReader(f, 0, info.Size()))(func(file string, r io.Reader) error {
		if path.Base(file) == "manifest.json" {
			found = isManifest(r)
			return errEnough
		}
		if files++; files > 64 {
			return errEnough
		}
		return nil
	})
	return found
}

func isManifest(r io.Reader) bool {
	head, _ := io.ReadAll(io.LimitReader(r, 256))
	return bytes.Contains(head, []byte(diagnosis.TicketSchema))
}

// tickets diagnoses each ticket by itself, and gives it a row.
func (e *env) tickets(c *cobra.Command, in *input, paths []string, limit diagnosis.Severity) error {
	var rows []report.Row
	for _, p := range paths {
		one := *in
		o, err := e.diagnose(c, &one, []string{p})
		if err != nil {
			return fmt.Errorf("%s: %w", p, err)
		}
		rows = append(rows, report.Row{Name: filepath.Base(filepath.Clean(p)), Result: o.Result})
		if code := exitCode(o, limit); e.code == exitOK || code == exitFound {
			e.code = code
		}
	}
	return e.text(func() error {
		return report.Rows(e.out, rows, e.textOptions())
	})
}
