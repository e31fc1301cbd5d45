package cmd

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

// zoneFlag is the value of --tz.
type zoneFlag struct{ *timefmt.Zone }

// Set implements pflag.Value.
func (f zoneFlag) Set(name string) (err error) {
	*f.Zone, err = timefmt.ParseZone(name)
	return err
}

// Type implements pflag.Value.
func (zoneFlag) Type() string { return "string" }

// registerTZ adds --tz.
func (e *env) registerTZ(c *cobra.Command) {
	c.Flags().Var(zoneFlag{&e.zone}, "tz",
		"`ZONE` zone of the times that you type and of the terminal's answer, such as Europe/Berlin, +01:00 or "+
			"local (default UTC); reports and files stay in UTC")
	groupFlags(c.Flags(), outputGroup, "tz")
	registerFlagCompletions(c, "tz", []string{"local", "UTC"})
}

// outputZone returns the zone of the text that is being written. That of a file is always UTC.
func (e *env) outputZone() timefmt.Zone {
	if buffer, ok := e.out.(*outputBuffer); ok && buffer.dest == nil {
		return timefmt.UTC
	}
	return e.zone
}

// typedZone returns the zone of --since and --until.
func (in *inputFlags) typedZone() timefmt.Zone {
	if in.tz == nil {
		return timefmt.UTC
	}
	return *in.tz
}

// namesDefaultZone reports whether --zone says which zone the logs are in, apart from those of single nodes.
func (in *inputFlags) namesDefaultZone() bool {
	return slices.ContainsFunc(in.zones, func(zone string) bool { return !strings.Contains(zone, "=") })
}

// assumedZoneNote returns a warning if --tz converts times of r whose own zone is not known, and otherwise "".
func (e *env) assumedZoneNote(r *diagnosis.Result) string {
	if e.zone == timefmt.UTC || e.knowsLogZone || !r.AssumesZone() {
		return ""
	}
	return "--tz assumed that some logs are in UTC; OpenZiti's JSON logs end a time in Z in any zone. " +
		"If a host logs local time, name its zone with --zone."
}

// appendZoneNote ends some text with the warning of assumedZoneNote. With --quiet, a script may expect one
// line, so the warning goes to standard error.
func (e *env) appendZoneNote(text *outputBuffer) {
	switch {
	case e.zoneNote == "":
	case e.quiet:
		e.warn(e.zoneNote)
	default:
		text.WriteString("\n" + strings.Join(textutil.Wrap(e.zoneNote, min(terminalWidth(text), 100)), "\n") + "\n")
	}
}
