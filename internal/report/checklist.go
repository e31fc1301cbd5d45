package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

var nonControllerKinds = []diagnosis.Kind{diagnosis.Router, diagnosis.Tunneler, diagnosis.Client}

// Checklist lists what support may ask for, and whether the logs already provide it.
func Checklist(r *diagnosis.Result) []diagnosis.ChecklistItem {
	from, to := logBegin(r), logEnd(r)
	window := ""
	if from.Year() > 1970 {
		window = fmt.Sprintf(` --since "%s UTC" --until "%s UTC"`,
			from.UTC().Format(time.DateTime), to.UTC().Format(time.DateTime))
	}
	logs := diagnosis.ChecklistItem{What: "logs from every node, covering the whole incident", State: "present",
		Command: "journalctl -u ziti-controller -o cat" + window + " > NODE.log"}
	var missing []string
	for _, w := range r.Wanted {
		missing = append(missing, w.What)
	}
	for _, s := range r.Sources {
		if s.Error != "" {
			missing = append(missing, s.Name+" could not be read")
		}
		if len(s.Gaps) > 0 {
			missing = append(missing, s.Name+" has gaps")
		}
	}
	switch {
	case len(r.Nodes) == 0:
		logs.State, logs.Label = "missing", "no log could be parsed"
	case len(missing) > 0:
		logs.State, logs.Label = "partly", "missing: "+strings.Join(missing, "; ")
	default:
		logs.Label = textutil.Count(len(r.Nodes), "node", "nodes") + "; the logs mention no others"
	}
	versions := diagnosis.ChecklistItem{What: "OpenZiti versions", State: "present",
		Command: "ziti version; ziti agent list"}
	var known, unknown []string
	for _, n := range r.Nodes {
		if n.Version == "" {
			unknown = append(unknown, n.Name)
		} else {
			known = append(known, n.Name+" "+n.Version)
		}
	}
	versions.Label = strings.Join(known, ", ")
	switch {
	case len(known) == 0:
		versions.State, versions.Label = "missing", "no log includes a startup message"
	case len(unknown) > 0:
		versions.State = "partly"
		versions.Label += "; unknown: " + strings.Join(unknown, ", ")
	}
	raftLog := diagnosis.ChecklistItem{What: "the Raft log file, if raft.logFile is configured", State: "missing",
		Label:   "no separate Raft log was provided",
		Command: "grep -n -A3 'raft:\\|logFile' CONTROLLER.yml   # copy that file before a restart truncates it"}
	dump := diagnosis.ChecklistItem{What: "a stack dump, if a controller hangs", State: "missing",
		Label: "the logs contain none", Command: "ziti agent stack > stack-NODE.txt"}
	for _, s := range r.Sources {
		if strings.Contains(s.Format, "hclog") {
			raftLog.State, raftLog.Label = "present", s.Name
		}
	}
	for _, s := range r.Signatures {
		if strings.Contains(s.ID, "dump") || strings.Contains(s.ID, "sigquit") || strings.Contains(s.ID, "panic") {
			dump.State, dump.Label = "present", s.Title
		}
	}
	asked := []diagnosis.ChecklistItem{
		logs,
		{What: "the cluster member list", State: "missing", Label: "logs do not contain it",
			Command: "ziti agent cluster list   # on the leader"},
		versions,
		{What: "certificate details", State: "missing", Label: "logs do not contain them",
			Command: "openssl x509 -in SERVER.cert -noout -issuer -subject -dates -ext subjectAltName" +
				"   # on every node; never send a private key"},
		raftLog,
		dump,
	}
	for _, s := range r.Sources {
		if i, ok := map[string]int{"member-list": 1, "certificates": 3}[s.Format]; ok && s.Error == "" {
			asked[i].State, asked[i].Label = "present", "in evidence.json"
		}
	}
	mayBeController := func(n diagnosis.Node) bool { return !slices.Contains(nonControllerKinds, n.Kind) }
	if len(r.Nodes) > 0 && !slices.ContainsFunc(r.Nodes, mayBeController) { // the rest applies only to controllers
		return []diagnosis.ChecklistItem{logs, versions}
	}
	return asked
}

// ChecklistMarkdown writes a bundle's contents and checklist.
func ChecklistMarkdown(w io.Writer, m *diagnosis.Manifest) error {
	md := &markdownBuilder{}
	md.printf("# Bundle contents\n\n")
	md.printf("| File | Description |\n| --- | --- |\n")
	for _, f := range m.Files {
		what := "report"
		switch {
		case f.Name == "evidence.json":
			what = "the checked values of the configurations, certificates and lists"
		case f.Source != "" && m.Logs == "whole":
			what = fmt.Sprintf("log of %s, %d lines", escapeCell(sanitize(f.Node)), f.Lines)
		case f.Source != "":
			what = fmt.Sprintf("log of %s, %d of %d lines; omitted lines are blank to preserve line numbers",
				escapeCell(sanitize(f.Node)), f.Kept, f.Lines)
		}
		md.printf("| %s | %s |\n", escapeCell(sanitize(f.Name)), what)
	}
	for _, name := range m.LeftOut {
		md.printf("| %s | left out, apart from any recognized messages |\n", escapeCell(sanitize(name)))
	}
	md.printf("\nCheck the bundle with `zlog bundle verify`, and analyze it with `zlog diagnose`.\n\n")
	md.printf("# What support may ask for\n\n")
	for _, a := range m.Checklist {
		box := " "
		if a.State == "present" {
			box = "x"
		}
		md.printf("- [%s] **%s** (%s): %s\n\n", box, escapeMarkdown(sanitize(a.What)), a.State,
			escapeMarkdown(sanitize(a.Label)))
		if a.State != "present" {
			md.writeCodeBlock(a.Command, "  ", "sh")
		}
	}
	_, err := io.WriteString(w, md.b.String())
	return err
}

// AttachmentNote writes the note that follows the Markdown report in an issue: which archive is attached, and what is
// missing from it.
func AttachmentNote(w io.Writer, name string, size int64, m *diagnosis.Manifest) error {
	var b strings.Builder
	lines, kept := 0, 0
	for _, f := range m.Files {
		lines, kept = lines+f.Lines, kept+f.Kept
	}
	fmt.Fprintf(&b, "\n**Attached:** `%s` (%s), which `zlog diagnose` can read. ",
		strings.ReplaceAll(name, "`", "'"), textutil.Size(size))
	if kept >= lines {
		fmt.Fprintf(&b, "It contains all %s log lines.", textutil.Thousands(lines))
	} else {
		fmt.Fprintf(&b, "It contains the %s most relevant of %s log lines.", textutil.Thousands(kept),
			textutil.Thousands(lines))
		if m.Why != "" {
			fmt.Fprintf(&b, " It was reduced because %s.", escapeMarkdown(m.Why))
		}
	}
	b.WriteString("\n")
	for _, a := range m.Checklist {
		if a.State != "present" {
			fmt.Fprintf(&b, "- Not included: %s\n", escapeMarkdown(a.What))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}
