package collect

import (
	"context"
	"path"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/input/evidence"
)

// logFile is a log that was read from a file on a host.
type logFile struct {
	name    string
	program string // the program that wrote it, or ""
	claimed bool   // it is the log of a node that was found
}

// collectLogFiles collects Options.Logs.
func (h *host) collectLogFiles(ctx context.Context) {
	in := &instance{collector: h.collector, dir: h.name}
	for _, name := range h.Logs {
		switch log, err := in.collectLog(ctx, h.logFileSource(path.Join("logs", archivePath(name)), name)); {
		case err != nil:
			h.recordFailedCommand(ctx, h.name, name, err, true)
		case !log.lines:
			h.recordMissed(ctx,
				evidence.CollectionFailure{Target: h.name, What: name, Reason: "the file is empty", Required: true})
		default:
			h.logFiles = append(h.logFiles, &logFile{name: name, program: log.program})
		}
	}
}

// findLogFile reports whether a node has a log file: one of Options.Logs, or else the file beside a configuration that
// the user named, which it collects. The quickstart writes NAME.log beside NAME.yaml.
func (h *host) findLogFile(ctx context.Context, in *instance, program, config string) bool {
	beside := logBeside(config)
	i := slices.IndexFunc(h.logFiles, func(f *logFile) bool { return f.name == beside })
	if i < 0 {
		i = slices.IndexFunc(h.logFiles, func(f *logFile) bool {
			ofOther := slices.ContainsFunc(h.Configs, func(other string) bool { return logBeside(other) == f.name })
			return !f.claimed && !ofOther && f.program == program && program != ""
		})
	}
	if i >= 0 {
		h.logFiles[i].claimed = true
		return true
	}
	if config == "" {
		return false
	}
	log, err := in.collectLog(ctx, h.logFileSource(archivePath(path.Base(beside)), beside))
	if err != nil && !isMissingFile(err) {
		h.recordFailedCommand(ctx, in.dir, beside, err, true)
		return true
	}
	return log.lines
}

func logBeside(config string) string { return strings.TrimSuffix(config, path.Ext(config)) + ".log" }

// logFileSource returns the source for the file at an absolute path. A file has no index by time, so all of it is read.
func (h *host) logFileSource(member, name string) logSource {
	return logSource{name: member, what: name, isFile: true, command: func(lines int) *command {
		if lines > 0 {
			return h.commandWithOptionalSudo("tail", "-n", strconv.Itoa(lines), "--", name)
		}
		return h.commandWithOptionalSudo("cat", "--", name)
	}}
}
