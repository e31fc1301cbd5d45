package parser

import (
	"bytes"
	"cmp"

	"zlog/internal/data/event"
)

// maxProcesses limits the process IDs that are remembered for one host.
const maxProcesses = 256

// hostProcess is what is known about one process ID in the journal of a host.
type hostProcess struct {
	executable string
	inspected  int // records, up to programSampleRecords
}

// processStream returns the stream for a line of a host's journal, in which a controller, a router and a tunneler may
// all write. host is the stream of the first of them.
func (a *recordAssembler) processStream(host *stream, w *unwrappedLine, shape *lineShape) *stream {
	if !bytes.HasSuffix(w.ident, []byte("]")) {
		return host
	}

	p := host.processes[string(w.ident)]
	if p == nil {
		if host.processes == nil || len(host.processes) == maxProcesses {
			host.processes = map[string]*hostProcess{}
		}
		p = &hostProcess{}
		host.processes[string(w.ident)] = p
	}

	isRecord := shape.kind == kindJSON || shape.kind == kindText
	if p.executable == "" && isRecord && p.inspected < programSampleRecords {
		p.inspected++
		p.executable = a.executableOf(host, w.payload, shape)
	}

	executable := p.executable
	if executable == "" && shape.kind == kindUnknown { // systemd names the unit that it starts or stops
		if unit := mentionedExecutable(w.payload); a.pieces.current[pieceKey{host.key.file, host.name, unit}] != nil {
			executable = unit
		}
	}

	host.process = cmp.Or(host.process, executable)
	if executable == "" || executable == host.process {
		return host
	}
	return a.openStream(host.name, executable)
}

// executableOf returns the executable whose source code logged a record, or "" if that is shared or unknown.
func (a *recordAssembler) executableOf(st *stream, record []byte, shape *lineShape) string {
	ev := &a.ev
	if shape.kind == kindJSON {
		a.fillJSONEvent(st, record, timestamp{}, 0, &lineInfo{}, false)
	} else {
		ev = &event.Event{}
		shape.textFormat.Parse(ev, unsafeString(record))
	}

	programs, _ := loadPrograms()
	if n := a.programNumber(ev); n > 0 {
		return programs[n-1].Process
	}
	return ""
}

func mentionedExecutable(text []byte) string {
	programs, _ := loadPrograms()
	for i := range programs {
		if name := programs[i].Process; name != "" && bytes.Contains(text, []byte(name)) {
			return name
		}
	}
	return ""
}
