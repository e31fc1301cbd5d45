package cmd

import (
	"context"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"zlog/internal/base/generic"
	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// Names are completed only from logs that can be analyzed while the user waits for the Tab key.
const maxCompletionBytes = 32 << 20

// maxCompletionTime is how long the user waits. Tests lift it, so that a busy machine cannot fail them.
var maxCompletionTime = 2 * time.Second

// completableName matches the names that are safe to offer. Anyone who can enroll an identity chooses names in the
// logs, and shells do not quote everything that they insert or list, so other names are left out.
var completableName = textutil.LazyRegexp(`^[\pL\pN][\pL\pN ._@+:,/-]{0,99}$`)

// completeNodes completes the value of --node.
func (e *env) completeNodes(
	c *cobra.Command, args []string, typed string,
) ([]cobra.Completion, cobra.ShellCompDirective) {
	return e.completeNames(c, args, typed, func(o *analysis.Outcome) []string {
		names := slices.Concat(generic.Map(o.Result.Nodes, func(n diagnosis.Node) string { return n.Name }),
			generic.Map(o.Network.Clients(), func(s diagnosis.Subject) string { return s.Name }))
		return diagnosis.ForPrograms(names)
	}), cobra.ShellCompDirectiveNoFileComp
}

// completeServices completes the name of a service that was dialed.
func (e *env) completeServices(
	c *cobra.Command, args []string, typed string,
) ([]cobra.Completion, cobra.ShellCompDirective) {
	return e.completeNames(c, args, typed, func(o *analysis.Outcome) []string {
		return o.Network.Services()
	}), cobra.ShellCompDirectiveNoFileComp
}

// completeDialArgs completes a service as the first argument of dial. The shell completes paths if there is none.
func (e *env) completeDialArgs(
	c *cobra.Command, args []string, typed string,
) (services []cobra.Completion, _ cobra.ShellCompDirective) {
	if len(args) == 0 && !c.Flags().Changed("service") {
		services, _ = e.completeServices(c, args, typed)
	}
	return services, cobra.ShellCompDirectiveDefault
}

// completeNames returns the names that start with typed, from the logs before and after the cursor.
func (e *env) completeNames(
	c *cobra.Command, args []string, typed string, namesIn func(*analysis.Outcome) []string,
) []string {
	if c.Flags().Parse(wordsAfterCursor(os.Getenv("ZLOG_COMPLETE_REST"))) == nil {
		args = slices.Concat(args, c.Flags().Args())
	}

	ctx, cancel := context.WithTimeout(c.Context(), maxCompletionTime)
	defer cancel()

	found := make(chan []string, 1)
	go func() { // searching a directory cannot be canceled
		defer close(found)
		_ = panics.Catch(func() error {
			if o := e.analyzeSmallFiles(ctx, args); o != nil {
				found <- namesIn(o)
			}
			return nil
		})
	}()

	select {
	case <-ctx.Done():
		return nil
	case names := <-found:
		slices.Sort(names)
		return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
			return !strings.HasPrefix(name, typed) || !completableName().MatchString(name)
		})
	}
}

// analyzeSmallFiles analyzes the regular files in paths. It returns nil if there are none, or if they are too large. It
// never reads a pipe, which would lose its content, or a log store.
func (e *env) analyzeSmallFiles(ctx context.Context, paths []string) *analysis.Outcome {
	in := &inputFlags{limits: parser.DefaultLimits(), noIgnore: true}
	in.limits.Bytes = maxCompletionBytes
	if len(paths) == 0 {
		return nil
	}

	a, err := e.newAnalyzer(in)
	if err != nil {
		return nil
	}

	sources, _ := parser.Expand(paths, nil, in.limits) // an argument such as a service is not a path
	sources = slices.DeleteFunc(sources, func(s *parser.Source) bool { return s.Info() == nil })
	var size int64
	for _, s := range sources {
		size += s.Info().Size()
	}
	if size == 0 || size > maxCompletionBytes {
		return nil
	}

	o, err := a.Analyze(ctx, sources, nil)
	if err != nil {
		return nil
	}
	return o
}

// wordsAfterCursor splits the rest of a command line into words, up to the first operator or substitution. It expands
// ~ and environment variables, and runs nothing. What precedes the first space belongs to the word under the cursor.
func wordsAfterCursor(rest string) (words []string) {
	_, rest, _ = strings.Cut(rest, " ")
	config := &expand.Config{
		Env:       expand.ListEnviron(os.Environ()...),
		ProcSubst: func(*syntax.ProcSubst) (string, error) { return "-", nil }, // a pipe, like standard input
	}

	for word, err := range syntax.NewParser().WordsSeq(strings.NewReader(rest)) {
		if err != nil {
			break
		}
		fields, err := expand.Fields(config, word)
		if err != nil {
			break
		}
		words = append(words, fields...)
	}
	return words
}
