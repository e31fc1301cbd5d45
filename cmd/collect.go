package cmd

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/collect"
	"zlog/internal/input/fileio"
	"zlog/parser"
)

func collectCommand(e *env) *cobra.Command {
	var opt collect.Options
	var since, archive string
	var dryRun bool
	c := &cobra.Command{
		Use:   "collect",
		Short: "Gather logs, configurations and certificates, then diagnose them",
		Long: "Gather logs, configurations, certificates and member lists into one archive, then diagnose it. " +
			"zlog runs read-only commands through your own journalctl, docker, podman, ssh and kubectl, and never " +
			"reads key files, databases or environment files.\n\n" +
			"The archive is not redacted. To share it, run zlog bundle on it.\n\n" +
			"Exit status: 0 no problems found, 1 problems found, 2 error or incomplete collection.",
		Example: `  zlog collect --sudo
  zlog collect --ssh ctrl1,ctrl2 --sudo --since 6h
  zlog collect --kube -n ziti`,
		Args: cobra.NoArgs,
	}

	f := c.Flags()
	f.SortFlags = false
	e.addVerbosityFlags(c, "the headline of the diagnosis", "every step, the reasoning, the timeline and more evidence")
	f.StringSliceVar(&opt.Hosts, "ssh", nil, "`HOSTS` collect from these hosts over SSH")
	f.BoolVar(&opt.Sudo, "sudo", false, "run the commands on hosts with sudo -n")
	f.BoolVar(&opt.Kube, "kube", false, "collect from Kubernetes pods")
	f.StringSliceVarP(&opt.Namespaces, "namespace", "n", nil, "`NAMES` Kubernetes namespaces")
	f.StringVarP(&since, "since", "S", "24h", "`TIME` start at 6h or 2d ago, or at 2026-11-22 14:30 (default 24h)")
	f.StringVarP(&archive, "output", "o", "", "`FILE` archive to write (default zlog-DATE-TIME.tar.gz)")
	f.BoolVar(&dryRun, "dry-run", false, "print the commands without running them")
	f.StringArrayVar(
		&opt.Configs,
		"config",
		nil,
		"`PATH` also collect this configuration file, if it is outside /var/lib",
	)
	f.StringArrayVar(&opt.Logs, "log", nil, "`PATH` also collect this log file from each host")
	f.BoolVarP(&opt.AllNamespaces, "all-namespaces", "A", false, "collect from all Kubernetes namespaces")
	f.StringVar(&opt.SSHConfig, "ssh-config", "", "`FILE` SSH configuration (default ~/.ssh/config)")
	f.StringVar(&opt.Context, "context", "", "`NAME` kubectl context")
	f.DurationVar(&opt.Timeout, "timeout", 2*time.Minute, "`DURATION` timeout for each command (default 2m)")
	f.Int64Var(&opt.MaxLogBytes, "max-log", 256<<20, "`BYTES` keep at most this much of each log")
	e.registerTZ(c)

	c.RunE = func(c *cobra.Command, _ []string) (err error) {
		opt.Time = time.Now()
		if os.Geteuid() == 0 && os.Getenv("SUDO_USER") != "root" {
			opt.SudoUser = os.Getenv("SUDO_USER")
		}
		if opt.Since, err = collect.ParseSince(since, opt.Time, e.zone.Location()); err != nil {
			return err
		}

		if dryRun {
			commands, err := collect.Plan(c.Context(), opt)
			for _, command := range commands {
				fmt.Fprintln(e.out, command)
			}
			return err
		}

		if archive == "" {
			archive = opt.Time.UTC().Format("zlog-20060102-150405.tar.gz")
		}
		if err := e.writeCollection(c, opt, archive); err != nil {
			return err
		}

		o, err := e.analyzeAndWarnUnreadable(c, &inputFlags{limits: parser.DefaultLimits()}, []string{archive})
		if err != nil {
			return err
		}
		o.FillCollectedValues()
		e.exitCode = exitCode(o, diagnosis.Warning)
		return e.writeReports([]output{{format: "text"}}, o.Result)
	}
	return c
}

// writeCollection collects into the named archive, which appears only once it is complete.
func (e *env) writeCollection(c *cobra.Command, opt collect.Options, name string) error {
	if err := collect.CheckArchiveName(name); err != nil {
		return err
	}

	// Fail early, but leave nothing behind if zlog is killed while it collects.
	trial, err := fileio.CreateAtomic(name, 0o600)
	if err != nil {
		return err
	}
	trial.Discard()

	ctx, meter := e.showPhases(c.Context(), "collecting")
	defer meter.stop()
	opt.Progress = func(target, message string) {
		if meter == nil {
			fmt.Fprintf(e.err, "%s: %s\n", target, message)
			return
		}
		meter.printAbove(textutil.Escape(target+": "+message) + "\n")
	}

	result, err := collect.Run(ctx, opt)
	if err != nil {
		return err
	}
	defer result.Close()
	if result.Empty() {
		return errors.New("nothing was collected, so no archive was written")
	}

	archive, err := fileio.CreateAtomic(name, 0o600)
	if err != nil {
		return err
	}
	defer archive.Discard()
	if err := result.WriteArchive(ctx, archive); err != nil {
		return fmt.Errorf("write %s: %w", name, fileio.StripPathError(err))
	}
	if opt.SudoUser != "" {
		giveToSudoUser(archive.File)
	}
	if err := archive.Commit(); err != nil {
		return err
	}

	meter.stop()
	fmt.Fprintf(e.err, "Wrote %s to %s. It is not redacted; to share it, use zlog bundle.\n\n",
		textutil.Count(len(result.Manifest.Files), "file", "files"), name)
	return nil
}

// giveToSudoUser makes the user who ran sudo the owner of f, so that zlog's other commands can read it without sudo.
func giveToSudoUser(f *os.File) {
	uid, uidErr := strconv.Atoi(os.Getenv("SUDO_UID"))
	gid, gidErr := strconv.Atoi(os.Getenv("SUDO_GID"))
	if uidErr == nil && gidErr == nil {
		_ = f.Chown(uid, gid) // some file systems have no owners
	}
}
