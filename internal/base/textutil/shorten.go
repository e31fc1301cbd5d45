package textutil

// ShortenDistinct shortens names to width cells. It cuts the end, the start or the middle, whichever keeps the names
// distinct.
func ShortenDistinct(names []string, width int) []string {
	cuts := []func(string) string{
		func(s string) string { return Clip(s, width) },
		func(s string) string { return ClipLeft(s, width) },
		func(s string) string { return ClipMiddle(s, width) },
	}
	var out []string
	for _, cut := range cuts {
		out = out[:0]
		seen := map[string]bool{}
		for _, n := range names {
			out = append(out, cut(Escape(n)))
			seen[out[len(out)-1]] = true
		}
		if len(seen) == len(names) {
			break
		}
	}
	return out
}

// ClipMiddle shortens a name to width cells. It keeps the end, which often tells similar names apart.
func ClipMiddle(name string, width int) string {
	if Width(name) <= width {
		return name
	}
	return Truncate(name, width/2, "") + ClipLeft(name, width-width/2)
}
