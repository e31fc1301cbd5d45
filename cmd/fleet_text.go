package cmd

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// rank orders clusters: what is wrong now, what nobody can say, what is over, what is well.
func (r *clusterRow) rank() int {
	switch {
	case r.mark == summary.Wrong:
		return 3 - r.worst.Rank()
	case r.Silent != nil, r.Error != "", r.mark == summary.Unclear:
		return 4
	case r.mark == summary.Over:
		return 5
	}
	return 6
}

// fleetMarks are those of the first screen.
var fleetMarks = map[summary.Mark]string{summary.Wrong: "✘", summary.Over: "●", summary.Unclear: "?", summary.Well: "✔"}

// printFleet writes what is wrong first, in the words of each cluster's own report, and the healthy clusters in one line. Of no news nothing is
// said if only news are asked for.
func printFleet(w io.Writer, rows []clusterRow, news bool) error {
	if news && len(rows) == 0 {
		return nil
	}
	wide := 0
	wrong, dark := 0, 0
	var well []string
	for _, r := range rows {
		name := report.Safe(r.Cluster)
		switch r.rank() {
		case 6:
			well = append(well, name)
			continue
		case 5:
		case 4:
			dark++
		default:
			wrong++
		}
		wide = max(wide, report.Width(name))
	}
	var b bytes.Buffer
	b.WriteString(plural(wrong, "cluster has", "clusters have") + " a problem")
	if dark > 0 {
		fmt.Fprintf(&b, ", of %d nothing sure can be said", dark)
	}
	b.WriteByte('\n')
	for _, r := range rows {
		if r.rank() == 6 {
			continue
		}
		name := report.Safe(r.Cluster)
		line := func(mark, text string) {
			fmt.Fprintln(&b, strings.TrimRight(fmt.Sprintf("%s %s%*s  %s", mark, name, wide-report.Width(name), "", report.Safe(text)), " "))
			name = ""
		}
		if r.Says != "" && r.mark != summary.Well {
			line(fleetMarks[r.mark], r.Says)
			if r.Aside != "" {
				line(" ", r.Aside)
			}
		}
		mark := "?"
		if name == "" {
			mark = " "
		}
		if r.Silent != nil {
			line(mark, "silent since "+r.Silent.UTC().Format("2 Jan 15:04:05")+": no node writes, or its logs do not arrive")
		}
		if r.Error != "" {
			line(mark, r.Error)
		}
	}
	if len(well) > 0 {
		fmt.Fprintf(&b, "✔ %d healthy: %s\n", len(well), strings.Join(well, ", "))
	}
	_, err := w.Write(b.Bytes())
	return err
}
