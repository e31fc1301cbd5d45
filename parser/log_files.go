package parser

import (
	"bytes"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// looksLikeLog reports whether a file found in a directory or an archive should be read, as a log or as evidence.
// head holds its first bytes.
func looksLikeLog(name string, head []byte) bool {
	if isHiddenPath(name) || isExcludedName(path.Base(name)) || isSnapshotMetadata(name) || isSystemFile(name) {
		return false
	}

	if kind, _ := inspectEvidence(name, head); kind != "" {
		return !ownFindingPattern().Match(head) // the steps of a saved answer can look like a terminal session
	}

	ext := strings.ToLower(path.Ext(name))
	if ext == ".yaml" || ext == ".yml" || ext == ".pem" || ext == ".crt" || IsOwnOutput(head) {
		return false
	}

	switch container := detectContainer(head); {
	case container == containerNone:
	case container == containerZip: // office documents and Java archives are zips too
		return ext == ".zip" || slices.Contains(zippedDocumentTypes, ext)
	case container == containerDocument: // most PDFs are manuals, and Windows Installer uses Word's old format
		base := path.Base(name)
		return logWord().MatchString(base) && !changeLog().MatchString(base) || hasLogTimes(head)
	default:
		return true
	}

	base := strings.ToLower(path.Base(name))
	if isLogName(base) {
		return true
	}

	head = ToUTF8(head)
	if isBinary(head) {
		return false
	}
	if !strings.Contains(base, ".") {
		return true
	}
	return hasRecordInAnyLayout(head)
}

// logWord matches the word in a name such as router-logs.pdf or RouterLog.pdf.
var logWord = textutil.LazyRegexp(`(?:^|[^a-zA-Z])(?i:logs?)(?:[^a-zA-Z]|$)|[a-z]Logs?[^a-z]`)

var changeLog = textutil.LazyRegexp(`(?i)change[-_ ]?log`)

// checkSkipped returns an error if a file that looksLikeLog has rejected is a log nevertheless. name is its path within
// the directory or archive, and shown the one to report.
func checkSkipped(shown, name string, head []byte) error {
	if !mayBeMisnamedLog(name) {
		return nil
	}

	head = ToUTF8(head)
	base := path.Base(name)
	switch isPacked := detectContainer(head) != containerNone && strings.Contains(base, ".log"); {
	case IsOwnOutput(head):
	case isHiddenPath(name): // only in an archive, as tar makes of .ziti
		if isPacked || looksLikeLog(base, head) && hasTimedRecord(head) {
			return &fs.PathError{Op: "read", Path: shown, Err: errHiddenLog}
		}
	case !isBinary(head) && isMostlyRecords(head):
		return &fs.PathError{Op: "read", Path: shown, Err: errMisnamedLog}
	}
	return nil
}

// isMostlyRecords tells a log from a note that quotes a few of its lines.
func isMostlyRecords(head []byte) bool {
	const minRecords = 5
	records, size := 0, 0
	for line := range bytes.Lines(head) {
		if hasTimedRecord(line) {
			records++
			size += len(line)
		}
	}
	return records >= minRecords && 2*size >= len(head)
}

var errMisnamedLog = errors.New("skipped because of its name, but it has log records; rename it to end in .log, " +
	"or move it elsewhere")

var errHiddenLog = errors.New("skipped because its directory is hidden; unpack the archive, and pass that directory")

// mayBeMisnamedLog reports whether a name that is not read can be that of a saved page, a note or an email.
func mayBeMisnamedLog(name string) bool {
	base := strings.ToLower(path.Base(name))
	if isHiddenPath(base) || isSnapshotMetadata(name) || isSystemFile(name) || strings.HasPrefix(base, "readme") {
		return false
	}

	switch path.Ext(base) {
	case ".md", ".html":
		return true
	case ".yaml", ".yml": // a rule has samples
		return false
	}
	return !isExcludedName(base)
}

// isHiddenPath reports whether an element of the path starts with a dot or is the metadata directory that macOS adds to
// zip files.
func isHiddenPath(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if part == "." || part == ".." {
			continue
		}
		if part == "__MACOSX" || strings.HasPrefix(part, ".") {
			return true
		}
	}
	return false
}

// isExcludedName reports whether a file name rules out both a log and evidence. Such files are not opened.
func isExcludedName(base string) bool {
	base = strings.ToLower(base)
	switch base {
	case "expect.json", "manifest.json", "report.json",
		"index.txt", "serial", "crlnumber", // in each CA's directory, from "ziti pki create"
		"endpoints", // a router's list of controllers, in 1.1
		"readme", "readme.txt", "license", "makefile", "dockerfile":
		return true
	}
	switch path.Ext(base) {
	case ".md", ".html", ".svg", ".key", ".env", ".db":
		return true
	}
	return false
}

// isSnapshotMetadata reports whether a path is like raft/snapshots/2-8192-1790000000000/meta.json.
func isSnapshotMetadata(name string) bool {
	return path.Base(name) == "meta.json" && path.Base(path.Dir(path.Dir(name))) == "snapshots"
}

// isOtherData reports whether a compressed file that decompresses to head holds binary data that nobody would take for
// a log, such as the database in a Raft snapshot.
func isOtherData(name string, head []byte) bool {
	base := strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(path.Base(name)), ".gz"), ".zst")
	return detectContainer(head) == containerNone && !isLogName(base) && isBinary(ToUTF8(head))
}

// isLogName reports whether a file is named like a log, such as ctrl.log, ctrl.log.1, ctrl.log-20261122 or ctrl.json.
func isLogName(base string) bool {
	switch path.Ext(base) {
	case ".log", ".json", ".txt", ".jsonl", ".ndjson", ".out", ".err":
		return true
	}
	_, rest, ok := strings.Cut(base, ".log")
	return ok && strings.Trim(rest, "0123456789-_.") == ""
}

// hasRecord reports whether one of the first lines is a record in a known format, wrapped or not.
func hasRecord(head []byte) bool { return hasRecordWithin(head, 20) }

func hasRecordWithin(head []byte, lines int) bool {
	var c classifier
	var u unwrapper
	defer u.release()
	for n := 0; n < lines && len(head) > 0; n++ {
		var line []byte
		line, head, _ = bytes.Cut(head, []byte("\n"))
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}

		var w unwrappedLine
		if s := c.classify(line); s.kind > kindBlank || u.unwrap(line, &c, &w) != wrapNone || startsExportEntry(line) {
			return true
		}
	}
	return false
}

// staysInsideArchive reports whether a member's path stays inside its archive.
func staysInsideArchive(name string) bool {
	name = strings.ReplaceAll(name, `\`, "/")
	if strings.HasPrefix(name, "/") || len(name) > 1 && name[1] == ':' {
		return false
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == ".." {
			return false
		}
	}
	return true
}

// hasPlainJSONBesideRecords reports whether the start of a source has both JSON lines that could be any program's, and
// records that are not wrapped.
func hasPlainJSONBesideRecords(head []byte) bool {
	if !bytes.Contains(head, []byte(`"message"`)) {
		return false
	}

	var c classifier
	var hasPlain, hasRecords bool
	for line := range bytes.Lines(head) {
		shape := c.classify(bytes.TrimSpace(line))
		hasPlain = hasPlain || shape.isPlainJSON
		hasRecords = hasRecords || shape.kind == kindJSON
	}
	return hasPlain && hasRecords
}
