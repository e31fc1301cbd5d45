package report

import "zlog/internal/textutil"

// Safe is shorthand for textutil.Escape.
func Safe(s string) string { return textutil.Escape(s) }

// Width is shorthand for textutil.Width.
func Width(s string) int { return textutil.Width(s) }

var pad = textutil.Pad
