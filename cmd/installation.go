package cmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/rules"
)

// installationNames stands for the values of --installation in its usage, until help is printed. They are in the pack,
// which a command does not load before it has parsed its flags.
const installationNames = "{installations}"

// registerInstallation adds --installation to a command that prints steps.
func (in *inputFlags) registerInstallation(e *env, c *cobra.Command) {
	c.Flags().StringArrayVar(&in.installations, "installation", nil,
		"`TYPE` write commands for "+installationNames+"; repeat as NODE=TYPE for single nodes")
	e.completeInstallations(c)
}

// completeInstallations makes the shell complete the values of --installation.
func (e *env) completeInstallations(c *cobra.Command) {
	_ = c.RegisterFlagCompletionFunc("installation",
		func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return e.listInstallations(), cobra.ShellCompDirectiveNoFileComp
		})
}

// describeInstallations lists the values of --installation in its usage, for c and the commands below it.
func (e *env) describeInstallations(c *cobra.Command) {
	names := sync.OnceValue(func() string {
		return cmp.Or(textutil.Or(e.listInstallations()), "this installation type")
	})

	for pending := []*cobra.Command{c}; len(pending) > 0; pending = pending[1:] {
		if f := pending[0].Flags().Lookup("installation"); f != nil {
			f.Usage = strings.Replace(f.Usage, installationNames, names(), 1)
		}
		pending = append(pending, pending[0].Commands()...)
	}
}

// listInstallations returns the values of --installation, or nil if the rules cannot be loaded.
func (e *env) listInstallations() []string {
	set, err := e.loadRules(nil)
	if err != nil {
		return nil
	}
	return set.InstallationDetector().Names()
}

// parseInstallations parses the values of --installation.
func (in *inputFlags) parseInstallations(set *rules.Set) (rules.GivenInstallations, error) {
	given, err := set.InstallationDetector().Parse(in.installations)
	if err != nil {
		return given, fmt.Errorf("--installation %w", err)
	}
	return given, nil
}

// validateInstalledNodes returns an error if --installation names a node that has no log.
func validateInstalledNodes(given rules.GivenInstallations, o *analysis.Outcome) error {
	names := generic.Map(o.Result.Nodes, func(n diagnosis.Node) string { return n.Name })
	for _, name := range textutil.SortedKeys(given.ByNode) {
		if len(names) > 0 && !slices.Contains(names, cmp.Or(o.History.Inventory.NodeName(name), name)) {
			return fmt.Errorf("--installation %s=%s: no such node; these logs contain %s",
				name, given.ByNode[name].ID(), diagnosis.Unmarked(strings.Join(names, ", ")))
		}
	}
	return nil
}
