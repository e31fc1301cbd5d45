package summary

import (
	"fmt"
	"regexp"
	"strings"
)

// longList matches a comma-separated list of more than ten names or addresses.
var longList = regexp.MustCompile(`(?:[\w.:*-]+, ){10,}[\w.:*-]*\w`)

// shortenLists cuts each long list in text, such as a certificate's SANs, to its first items and a count of the rest.
func shortenLists(text string) string {
	const kept = 5
	return longList.ReplaceAllStringFunc(text, func(list string) string {
		items := strings.Split(list, ", ")
		return fmt.Sprintf("%s and %d more", strings.Join(items[:kept], ", "), len(items)-kept)
	})
}

// TruncationNote returns a note that a list is incomplete, or "" if everything is shown.
func TruncationNote(all, shown int, what string) string {
	if all <= shown {
		return ""
	}
	return fmt.Sprintf("Showing %d of %d %s. The JSON report has all of them.", shown, all, what)
}

// Limit returns at most n items, and a note if there are more. what is their name in the plural.
func Limit[T any](items []T, n int, what string) (shown []T, note string) {
	return items[:min(len(items), n)], TruncationNote(len(items), n, what)
}
