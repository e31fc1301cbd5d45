package cmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// registerInstallation adds --installation to a command that prints steps.
func (in *inputFlags) registerInstallation(c *cobra.Command) {
	types := []string{"package", "docker", "kubernetes", "windows", "macos"}
	c.Flags().StringArrayVar(&in.installations, "installation", nil,
		"`TYPE` write commands for "+textutil.Or(types)+"; repeat as NODE=TYPE for single nodes")
	registerFlagCompletions(c, "installation", types)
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
func validateInstalledNodes(given rules.GivenInstallations, r *diagnosis.Result) error {
	names := mapSlice(r.Nodes, func(n diagnosis.Node) string { return n.Name })
	for _, name := range textutil.SortedKeys(given.ByNode) {
		if len(names) > 0 && !slices.Contains(names, name) {
			return fmt.Errorf("--installation %s=%s: no such node; these logs contain %s",
				name, given.ByNode[name].ID(), strings.Join(names, ", "))
		}
	}
	return nil
}
