package report

import "zlog/internal/textutil"

// Safe is shorthand for textutil.Escape.
func Safe(s string) string { return textutil.Escape(s) }

// Width is shorthand for textutil.Width.
func Width(s string) int { return textutil.Width(s) }

// Clip is shorthand for textutil.Clip.
func Clip(s string, width int) string { return textutil.Clip(s, width) }

var (
	clipLeft = textutil.ClipLeft
	truncate = textutil.Truncate
	pad      = textutil.Pad
	wrap     = textutil.Wrap
	plural   = textutil.Plural
)
