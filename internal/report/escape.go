package report

import "zlog/internal/textutil"

// Safe is shorthand for textutil.Escape.
func Safe(s string) string { return textutil.Escape(s) }
