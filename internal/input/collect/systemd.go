package collect

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"zlog/internal/input/evidence"
)

// collectUnits collects the systemd units of the Linux packages and the nodes of Options.Configs, and reports whether
// it found any.
func (h *host) collectUnits(ctx context.Context) (found bool) {
	named, others := h.assignConfigs(ctx)
	var journalErr error
	for _, unit := range []string{controller, router, tunneler} {
		in := h.unitInstance(unit, named[unit])
		var log logContent
		if journalErr == nil || isDenied(journalErr) {
			var err error
			log, err = in.collectLog(ctx, h.journal(unit))
			if err != nil && (log.lines || errors.Is(err, errTimeout)) {
				h.recordFailedCommand(ctx, in.dir, "all of the log", err, true)
				log.records = true // its absence has been explained
			} else if err != nil {
				journalErr = err
			}
		}
		if log.records && named[unit] == "" { // a process with its own configuration may run outside the unit
			h.recordUnitState(ctx, in, unit)
		}

		exists := log.lines || named[unit] != ""
		if len(in.configs) > 0 {
			err := in.collectEvidence(ctx)
			exists = exists || !isNotInstalled(err) && !isMissingFile(err)
			if exists && err != nil {
				h.recordFailedCommand(ctx, in.dir, "the configuration", err, false)
			}
		}

		hasLog := log.records || h.findLogFile(ctx, in, unit, named[unit])
		journalFailed := journalErr != nil && !isNotInstalled(journalErr) // reported below, once for all units
		if !hasLog && !journalFailed {
			exists = h.reportUnitWithoutLog(ctx, in, unit, exists, named[unit] != "")
		}
		found = found || exists
	}

	if journalErr != nil && !isNotInstalled(journalErr) {
		h.recordFailedCommand(ctx, h.name, "the journal", journalErr, true)
	}

	for i, config := range others {
		in := h.instance(fmt.Sprintf("config-%d", i+1), config)
		in.collect(ctx)
		if !h.findLogFile(ctx, in, in.program, config) {
			h.recordMissed(ctx, evidence.CollectionFailure{
				Target: in.dir, What: "the log", Required: true,
				Reason: "found none for " + config + "; name its log file with --log",
			})
		}
	}
	return found || len(others) > 0
}

// assignConfigs returns the first controller and the first router configuration in Options.Configs, which replace the
// defaults of the Linux packages, and the rest of them.
func (h *host) assignConfigs(ctx context.Context) (byUnit map[string]string, others []string) {
	byUnit = map[string]string{}
	for _, name := range h.Configs {
		data, _ := h.output(ctx, h.commandWithOptionalSudo("cat", "--", name), evidence.KindConfig.MaxBytes())
		if config, err := evidence.ParseConfig(name, data); err == nil && byUnit[programOfConfig(config)] == "" {
			byUnit[programOfConfig(config)] = name
		} else {
			others = append(others, name)
		}
	}
	return byUnit, others
}

// unitInstance returns the instance of a unit. config is "" for the package's default.
func (h *host) unitInstance(unit, config string) *instance {
	if config == "" {
		config = "/var/lib/" + unit + "/config.yml"
	}

	in := h.instance(unit, config)
	in.program = unit
	if unit == tunneler { // a tunneler has only identity files, which hold private keys
		in.configs = nil
	}

	in.memberLists = func(ctx context.Context) []*command {
		commands := []*command{in.exec(memberListOnHost...)}
		// The 1.x unit has DynamicUser=yes, so its agent socket is in a private /tmp.
		target := "PID"
		if pid, _ := strconv.Atoi(h.unitProperties(ctx, unit)["MainPID"]); pid > 0 {
			target = strconv.Itoa(pid)
		} else if h.plan == nil {
			return commands
		}
		nsenter := []string{"nsenter", "--target", target, "--mount", "--"}
		return append(commands, in.exec(append(nsenter, memberListOnHost...)...))
	}
	return in
}

// reportUnitWithoutLog records that a unit has no log, and reports whether the unit exists. The log is required unless
// the unit is only a package that is installed but not used.
func (h *host) reportUnitWithoutLog(ctx context.Context, in *instance, unit string, exists, named bool) bool {
	state := h.unitProperties(ctx, unit)
	known := state["ActiveState"] != ""
	inUse := known && (state["ActiveState"] != "inactive" || strings.HasPrefix(state["UnitFileState"], "enabled"))
	if !exists && !inUse {
		return false
	}

	missed := evidence.CollectionFailure{
		Target: in.dir, What: "the log", Required: inUse || named || !known,
		Reason: "the journal has no OpenZiti messages " + h.window() + "; raise --since, or name a log file with --log",
	}
	if !missed.Required {
		missed.Reason = "the unit is neither running nor enabled"
	}
	h.recordMissed(ctx, missed)
	return true
}

// recordUnitState records whether a unit is running, which its log does not always show.
func (h *host) recordUnitState(ctx context.Context, in *instance, unit string) {
	if state := h.unitProperties(ctx, unit)["ActiveState"]; state != "" {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.result.Manifest.Units[in.dir] = state
	}
}

// unitProperties returns what systemd knows about a unit, or nothing if systemd does not run.
func (h *host) unitProperties(ctx context.Context, unit string) map[string]string {
	out, _ := h.output(ctx,
		h.commandAsUser("systemctl", "show", "--property=ActiveState,UnitFileState,MainPID", unit+".service"), 1<<10)
	return parseAssignments(strings.Fields(string(out)))
}

func (h *host) journal(unit string) logSource {
	return logSource{name: unit + ".log", what: "the log", command: func(lines int) *command {
		window := fmt.Sprintf("--since=-%ds", int64(h.Since.Seconds()))
		if lines > 0 {
			window = fmt.Sprintf("--lines=%d", lines)
		}
		return h.commandWithOptionalSudo("journalctl", "--unit="+unit+".service", window,
			"--output=short-iso-precise", "--utc", "--all", "--no-pager")
	}}
}
