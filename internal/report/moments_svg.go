package report

import (
	"fmt"
	"html"
	"io"
	"strings"

	"zlog/internal/data/diagnosis"
)

// MomentsSVG writes the text of a list of events as a picture, for a page or a slide.
func MomentsSVG(w io.Writer, moments []diagnosis.Moment, o TextOptions) error {
	const columns, cellWidth, rowHeight, margin = 120, 8, 18, 12
	var list strings.Builder
	o.Width = columns
	if err := Timeline(&list, nil, moments, nil, o); err != nil {
		return err
	}

	var rows strings.Builder
	y := margin
	for line := range strings.Lines(list.String()) {
		y += rowHeight
		text := html.EscapeString(strings.TrimSuffix(line, "\n"))
		fmt.Fprintf(&rows, "<text x=\"%d\" y=\"%d\">%s</text>\n", margin, y, text)
	}

	_, err := fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" role="img" `+
		`font-family="monospace" font-size="13" xml:space="preserve">`+"\n<title>What changed</title>\n"+
		`<rect width="100%%" height="100%%" fill="white"/>`+"\n%s</svg>\n", columns*cellWidth+2*margin, y+margin, &rows)
	return err
}
