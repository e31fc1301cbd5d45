package cmd

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"zlog/internal/input/datamodel"
)

func compareCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "compare LOGIN|DIR LOGIN|DIR",
		Short: "Show what resetting either of two controllers would lose",
		Long: "Compare the data of two controllers, to see what resetting either would lose. First log in to each " +
			"as an administrator, with \"ziti edge login HOST:PORT -i LOGIN\". zlog runs only read-only commands " +
			"of your ziti CLI. It saves their lists in a new private directory, which you can compare again " +
			"after the reset.\n\n" +
			"Exit status: 0 same data, 1 different data, 2 error or incomplete list.",
		Example: `  zlog compare ctrl1 ctrl2
  zlog compare lists/ctrl1 lists/ctrl2`,
		Args: cobra.ExactArgs(2),
	}

	saveDir := c.Flags().String("save", "", "`DIR` new directory for the lists (default zlog-compare-NUMBER)")
	c.RunE = func(c *cobra.Command, args []string) error {
		models, err := e.readModels(c.Context(), args, *saveDir)
		if err != nil {
			return err
		}

		text, differ := datamodel.Compare(models[args[0]], models[args[1]])
		if differ {
			e.exitCode = exitFound
		}
		_, err = io.WriteString(e.out, text)
		return err
	}
	return c
}

// readModels returns the data model for each argument. It saves those of logins, but only if every list is complete.
func (e *env) readModels(ctx context.Context, args []string, saveDir string) (map[string]*datamodel.Model, error) {
	logins := slices.DeleteFunc(slices.Clone(args), datamodel.IsSaved)
	err := checkDistinctSources(ctx, args, logins)
	if err != nil {
		return nil, err
	}

	models := map[string]*datamodel.Model{}
	for _, arg := range args {
		if slices.Contains(logins, arg) {
			models[arg], err = datamodel.Fetch(ctx, arg)
		} else {
			fmt.Fprintf(e.err, "Reading the saved lists in %s.\n", arg)
			models[arg], err = datamodel.Load(arg)
		}
		if err != nil {
			return nil, err
		}
	}

	if len(logins) == 0 {
		return models, nil
	}
	return models, e.saveModels(models, logins, saveDir)
}

// checkDistinctSources refuses to compare a controller with itself, which would show that a reset loses nothing.
func checkDistinctSources(ctx context.Context, args, logins []string) error {
	if len(logins) > 0 {
		return datamodel.CheckLogins(ctx, logins)
	}

	first, _ := os.Stat(args[0]) // Load reports a missing directory
	second, _ := os.Stat(args[1])
	if os.SameFile(first, second) {
		return fmt.Errorf("%s and %s are the same directory", args[0], args[1])
	}
	return nil
}

func (e *env) saveModels(models map[string]*datamodel.Model, logins []string, dir string) (err error) {
	if dir == "" {
		dir, err = os.MkdirTemp(".", "zlog-compare-")
	} else {
		err = os.Mkdir(dir, 0o700)
	}
	if err != nil {
		return fmt.Errorf("save the lists: %w; name a new directory with --save", err)
	}

	for _, login := range logins {
		if err := models[login].Save(filepath.Join(dir, login)); err != nil {
			os.RemoveAll(dir) // it was created above, and its lists are incomplete
			return fmt.Errorf("save the lists: %w", err)
		}
	}

	fmt.Fprintf(e.err, "Saved the lists in %s. Keep them private: they have enrollment tokens.\n", dir)
	return nil
}
