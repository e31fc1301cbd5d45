package analysis

import (
	"path"
	"strings"

	"zlog/internal/data/event"
)

// isProse reports whether e is text from a document, as opposed to a log record that the document quotes. Runbooks and
// manuals mention error messages without being evidence of them.
func isProse(e *event.Event) bool {
	if !e.Loose {
		return false
	}
	switch strings.ToLower(path.Ext(e.Source)) {
	case ".md", ".markdown", ".rst", ".adoc":
		return true
	}
	return false
}
