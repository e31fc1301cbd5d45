package cmd

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/report"
)

// dialCommand says why a service cannot be dialled, from the logs of everybody on the way.
func dialCommand(e *env) *cobra.Command {
	in := &input{}
	service := ""
	c := &cobra.Command{
		Use:   "dial [SERVICE] PATH…",
		Short: "why a service cannot be dialled",
		Long: `Follows the dials of a service through the logs of the client, its router, the controllers, the host's router and the host, and says at which step they fail. Clocks may differ. Without a service it lists those that were dialled.

A word that exists as a file or folder is a log; --service settles a doubt.

Exit status: 0 the dials work, 1 they fail, 2 the logs cannot tell, or trouble.`,
		Example: `  zlog dial billing client.log router-a.log ctrl1.log router-b.log host.log
  zlog dial *.log`,
	}
	in.flags(e, c)
	kind := outputFlag(c, "text", "text", "json")
	f := c.Flags()
	f.StringVar(&service, "service", "", "`NAME` the service, by name or id")
	heading(f, forShowing, "service")
	hide(f, "node", "only", "skip", "baseline")
	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.outputs(kind)
		if err != nil {
			return err
		}
		if service == "" && len(args) > 0 && !exists(args[0]) {
			service, args = args[0], args[1:]
		}
		if i := slices.IndexFunc(args, func(a string) bool { return !exists(a) && !strings.ContainsAny(a, "*?[") }); i >= 0 {
			return fmt.Errorf("no log %s; one service at a time is followed: zlog dial %s LOG…", args[i], service)
		}
		a, sources, bad, err := e.open(cc, in, args)
		if err != nil {
			return err
		}
		a.Service = service
		o, err := e.watch(cc.Context(), a, sources, bad)
		if err != nil {
			return err
		}
		if service == "" {
			return e.dialled(outs, o)
		}
		return e.dialSays(outs, a, o)
	}
	return c
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil || path == "-"
}

// dialled lists the services that were dialled.
func (e *env) dialled(outs []output, o *analysis.Outcome) error {
	all := o.Network.List()
	if e.code = troubleOnly(o); len(all) == 0 {
		e.code = exitTrouble
	}
	return e.either(outs, map[string]any{"schema": diagnosis.DialSchema, "services": all}, func() error { return report.Dialled(e.out, all, e.textOptions()) })
}

// dialSays says how the dials of one service went.
func (e *env) dialSays(outs []output, a *analysis.Run, o *analysis.Outcome) error {
	d := o.Network.Answer(o.Network.Dial(a.Service), o.Story.NodeOf)
	about := a.Rules.UsedBy("fact:dial-fails")
	for i := range o.Result.Diagnoses {
		if slices.Contains(about, o.Result.Diagnoses[i].ID) {
			d.Diagnosis = &o.Result.Diagnoses[i]
			break
		}
	}
	for i := range d.Changed {
		if sig := a.Rules.Signature(d.Changed[i].Signature); sig != nil && d.Changed[i].Says == "" {
			d.Changed[i].Says = sig.Title
		}
	}
	switch {
	case o.Failed || d.Step == "":
		e.code = exitTrouble
	case d.Step != diagnosis.StepNone:
		e.code = exitFound
	}
	return e.either(outs, d, func() error { return report.Dial(e.out, d, e.textOptions()) })
}

func (e *env) textOptions() report.TextOptions {
	return report.TextOptions{Width: columns(e.out), Color: e.colored(e.out), ASCII: plainSigns()}
}
