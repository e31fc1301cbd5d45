package cmd

import (
	"bytes"
	"io"
	"strings"

	"github.com/spf13/cobra"
)

// completionScripts holds, by shell, cobra's generator and the replacements that zlog makes in its script. Cobra
// passes only the words before the cursor, but the logs follow it in "zlog dial <TAB> logs/". The changed scripts also
// export the rest of the command line, as text that the shell does not evaluate. Fish does not show that part to a
// completion function, so its script is unchanged.
var completionScripts = map[string]struct {
	generate     func(root *cobra.Command, w io.Writer, descriptions bool) error
	replacements []string // pairs of old and new text
}{
	"bash": {
		(*cobra.Command).GenBashCompletionV2,
		[]string{
			`out=$(eval `, `out=$(export ZLOG_COMPLETE_REST="${COMP_LINE:COMP_POINT}"; eval `,
			// Between two words, bash takes the second for the one that is being completed.
			`words=("${words[@]:0:$cword+1}")`, `words=("${words[@]:0:$cword}" "$cur")`,
		},
	},
	"zsh": {
		func(root *cobra.Command, w io.Writer, descriptions bool) error {
			if descriptions {
				return root.GenZshCompletion(w)
			}
			return root.GenZshCompletionNoDesc(w)
		},
		[]string{`out=$(eval `, `out=$(export ZLOG_COMPLETE_REST="$RBUFFER"; eval `},
	},
}

// addCompletionCommand adds cobra's completion command to root, with the changes in completionScripts.
func addCompletionCommand(root *cobra.Command) {
	root.InitDefaultCompletionCmd()
	completion := findCommand(root, "completion")
	completion.Short = "Generate a shell completion script"
	completion.Long = "Generate a completion script for a shell. The help of each shell's command says how to load " +
		"it.\n\nThe script completes commands, flags and rule IDs. It also completes service and node names from the " +
		"logs on the command line, if these are files of at most 32 MB in total and can be read in two seconds."

	for shell, s := range completionScripts {
		findCommand(completion, shell).RunE = func(c *cobra.Command, _ []string) error {
			noDescriptions, _ := c.Flags().GetBool("no-descriptions")
			var script bytes.Buffer
			if err := s.generate(root, &script, !noDescriptions); err != nil {
				return err
			}
			_, err := io.WriteString(c.OutOrStdout(), strings.NewReplacer(s.replacements...).Replace(script.String()))
			return err
		}
	}
}
