package parser

import (
	"archive/zip"
	"bytes"
	"io"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

const (
	spreadsheetRemedy = "spreadsheets are not supported; save it as CSV"
	documentRemedy    = "documents are not supported; save it as plain text, or get the original log"
)

// zippedDocumentTypes are the extensions of the documents that are zip archives.
var zippedDocumentTypes = []string{".docx", ".docm", ".odt", ".pptx", ".odp", ".xlsx", ".xlsm", ".ods"}

// documentRemedyOf returns what to do with a zip archive that is a document, or "" if it is none.
func documentRemedyOf(z *zip.Reader) string {
	for _, f := range z.File {
		switch name := f.Name; {
		case strings.HasPrefix(name, "xl/"):
			return spreadsheetRemedy
		case strings.HasPrefix(name, "word/document"), name == "ppt/presentation.xml", name == "Index/Document.iwa":
			return documentRemedy
		case name == "mimetype":
			if kind := readPart(f); bytes.Contains(kind, []byte("opendocument.spreadsheet")) {
				return spreadsheetRemedy
			} else if bytes.Contains(kind, []byte("opendocument")) {
				return documentRemedy
			}
		}
	}
	return ""
}

var (
	xmlTag = textutil.LazyRegexp(`<[^>]*>`)
	// logTime matches a time with seconds, or the time since a program's start: "[   12.345]".
	logTime  = textutil.LazyRegexp(`\d\d:\d\d:\d\d|\[\s*\d+\.\d{3}\]`)
	logLevel = textutil.LazyRegexp(`\b(?:INFO|WARN|WARNING|ERROR)\b|level\W`)
)

// hasLogTimes reports whether a text has several times, or one and a level.
func hasLogTimes(text []byte) bool {
	const several = 3
	times := len(logTime().FindAllIndex(text, several))
	return times == several || times > 0 && logLevel().Match(text)
}

// mayHoldLog reports whether the text of a document has the times of a log.
func mayHoldLog(z *zip.Reader) bool {
	const maxParts = 200
	return slices.ContainsFunc(z.File[:min(len(z.File), maxParts)], func(f *zip.File) bool {
		isProperties := strings.HasPrefix(f.Name, "docProps/") || f.Name == "meta.xml" || f.Name == "settings.xml"
		return path.Ext(f.Name) == ".xml" && !isProperties && hasLogTimes(xmlTag().ReplaceAll(readPart(f), nil))
	})
}

// readPart returns as much as it can of the start of a part of a document.
func readPart(f *zip.File) []byte {
	const maxBytes = 2 << 20
	r, err := f.Open()
	if err != nil {
		return nil
	}
	defer r.Close()

	text, _ := io.ReadAll(io.LimitReader(r, maxBytes))
	return text
}
