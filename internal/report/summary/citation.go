package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Citer assembles the parts of a report that refer to the logs: quotes, events, lists of messages and the table of
// sources. It formats source names and times as briefly as is unambiguous within one result.
type Citer struct {
	r         *diagnosis.Result
	commonDir string            // shared by all source names, with its trailing slash
	labels    map[string]string // by source name
	Clock     Clock
	Date      string          // shared by all times; empty if there are several dates or none
	fromStore map[string]bool // sources fetched in part from a log store, whose line numbers are meaningless
}

// StdinLabel is the display name of standard input.
const StdinLabel = "stdin"

// NewCiter returns the Citer for r.
func NewCiter(r *diagnosis.Result) *Citer {
	c := &Citer{r: r, labels: map[string]string{}, fromStore: map[string]bool{}}
	c.commonDir = CommonDir(r)
	for _, s := range r.Sources {
		c.labels[s.Name] = strings.TrimPrefix(s.Name, c.commonDir)
		c.fromStore[s.Name] = s.Stored > 0
		if s.Name == "-" {
			c.labels[s.Name] = StdinLabel
		}
	}

	c.Clock = ClockOf(r)
	if t := LogEnd(r); !c.Clock.Days && event.HasDate(t) {
		c.Date = r.Zone.Format(t, timefmt.Date)
	}
	return c
}

// Time formats t to the millisecond, with its day if the logs span several. It returns "-" for the zero time.
func (c *Citer) Time(t diagnosis.Time) string {
	if t.IsZero() {
		return "-"
	}
	return c.Clock.At(t) + c.Clock.Zone.Format(t.Time, ".000")
}

// Source returns the short display name of a source.
func (c *Citer) Source(name string) string {
	if l, ok := c.labels[name]; ok {
		return l
	}
	return strings.TrimPrefix(name, c.commonDir)
}

// Location returns SOURCE:LINE, or only the source if its lines came from a log store. It returns "" for no source.
func (c *Citer) Location(source string, line int) string {
	if source == "" || c.fromStore[source] {
		return c.Source(source)
	}
	return fmt.Sprintf("%s:%d", c.Source(source), line)
}

// ShortLocation is like Location, but keeps only the parts of a path that tell the source from all others. It prefers
// the directory that is named after node.
//
//	ctrl3/ziti-controller/ziti-controller.log:90    ctrl3:90, or ctrl3/ziti-controller.log:90 if ctrl3 has two logs
func (c *Citer) ShortLocation(source string, line int, node string) string {
	dirs := splitPath(c.Source(source))
	if len(dirs) < 2 || c.fromStore[source] {
		return c.Location(source, line)
	}

	dirs, file := dirs[:len(dirs)-1], dirs[len(dirs)-1]
	var labels []string
	if i := slices.Index(dirs, node); i >= 0 {
		labels = append(labels, dirs[i], dirs[i]+"/"+file)
	}
	labels = append(labels, file)
	for _, dir := range dirs {
		labels = append(labels, dir+"/"+file)
	}

	for _, label := range labels {
		isMisleading := func(s diagnosis.Source) bool {
			if s.Name == source {
				return s.Evidence && label == node
			}
			return Abbreviates(label, s.Name) && (!s.Evidence || label != node) // a directory alone stands for its log
		}
		if !slices.ContainsFunc(c.r.Sources, isMisleading) {
			return fmt.Sprintf("%s:%d", label, line)
		}
	}
	return c.Location(source, line)
}

// Abbreviates reports whether label is the name of a source without some of the elements of its path.
func Abbreviates(label, source string) bool {
	wanted := splitPath(label)
	for _, element := range splitPath(source) {
		if len(wanted) > 0 && element == wanted[0] {
			wanted = wanted[1:]
		}
	}
	return len(wanted) == 0
}

func splitPath(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return r == '/' || r == '\\' })
}
