package cmd

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
)

// dialCommand returns the command that traces the dials of a service through the logs.
func dialCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	service := ""
	c := &cobra.Command{
		Use:   "dial [SERVICE] PATH...",
		Short: "Find out why dials to a service fail",
		Long: "Trace the dials of a service through the logs of the client, the routers, the controllers and the " +
			"hosting tunneler, and report where and why they fail. Circuit events are used too, and terminator and " +
			"edge router lists supply the names of services and routers. Clocks do not need to agree.\n\n" +
			"Without a service, list the services that were dialed. If a file or directory has the same name as the " +
			"service, use --service.\n\n" +
			"Exit status: 0 dials succeed, 1 dials fail or may fail, 2 unknown service, not enough data or an error.",
		Example: `  zlog dial billing client.log router-a.log ctrl1.log router-b.log host.log
  zlog dial billing events.json terminators.json
  zlog dial *.log`,
		ValidArgsFunction: e.completeDialArgs,
	}

	in.register(e, c)
	formats := addOutputFlags(c, "text", "text", "json")
	in.registerDeployment(e, c)
	e.addVerbosityFlags(c, "the headline", "all evidence, every step and the list of sources")
	f := c.Flags()
	f.StringVar(&service, "service", "", "`NAME` name or ID of the service")
	groupFlags(f, outputGroup, "service")
	_ = c.RegisterFlagCompletionFunc("service", e.completeServices)
	f.Lookup("node").Usage = "`NAME` trace only the dials of this client"
	hideFlags(f, "only", "skip", "baseline")

	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.parseOutputs(formats)
		if err != nil {
			return err
		}

		if service == "" && len(args) > 0 && !pathExists(args[0]) {
			service, args = args[0], args[1:]
		}
		missing := func(path string) bool { return !pathExists(path) && !strings.ContainsAny(path, "*?[") }
		if i := slices.IndexFunc(args, missing); i >= 0 {
			return fmt.Errorf("%s: no such file or directory; usage: zlog dial [SERVICE] PATH... [flags]", args[i])
		}

		a, sources, unopened, err := e.openSources(cc, in, args)
		if err != nil {
			return err
		}
		a.Node = "" // it selects dials, which any finding may explain
		o, err := e.analyzeWithProgress(cc.Context(), a, sources, unopened)
		if err != nil {
			return err
		}
		if err := validateNodeName(o, cmp.Or(o.History.Inventory.NodeName(in.node), in.node)); err != nil {
			return err
		}

		e.warnUnobserved(o.Result)
		e.input = newGivenInput(cc, in, args)
		if service == "" {
			return e.listDials(outs, o, in.node)
		}
		return e.reportDial(outs, o, service, in.node)
	}
	return c
}

func pathExists(path string) bool {
	_, err := os.Stat(path)
	return err == nil || path == "-"
}

// listDials lists the services that were dialed, by one client or by any if node is "".
func (e *env) listDials(outs []output, o *analysis.Outcome, node string) error {
	services := o.DialedServices(node)
	switch {
	case o.ReadFailed || len(services) == 0:
		e.exitCode = exitError
	case slices.ContainsFunc(services, diagnosis.DialSummary.NeedsAttention):
		e.exitCode = exitFound
	}

	doc := map[string]any{"schema": diagnosis.DialSchema, "services": services}
	return e.writeJSONOrText(outs, doc, func() error {
		return report.DialedServices(e.out, services, o.Result, e.textOptions())
	})
}

// reportDial reports on the dials of one service.
func (e *env) reportDial(outs []output, o *analysis.Outcome, service, node string) error {
	d := o.DialReport(service, node)
	e.input.fillFinding(d.Diagnosis)
	e.input.fillFinding(d.Incident)

	switch {
	case o.ReadFailed || d.Status == diagnosis.NoDials:
		e.exitCode = exitError
	case d.NeedsAttention() || d.Status == diagnosis.DialsBlocked: // whoever asks expects the client to have access
		e.exitCode = exitFound
	}
	return e.writeJSONOrText(outs, d, func() error { return report.Dial(e.out, d, o.Result, e.textOptions()) })
}
