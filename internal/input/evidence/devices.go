package evidence

import (
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
)

// A deviceLog is a log that belongs to a device. A summary lists them, because redaction changes their paths.
type deviceLog struct {
	Source string `json:"source"`
	diagnosis.Device
	last time.Time
}

// AssignDevices sets the Device of the streams that come from a client's support archive. Captures that state the same
// hostname are of one device.
func (s *Set) AssignDevices(sources []diagnosis.Source) {
	s.captures = map[string]diagnosis.Device{}
	for i := range sources {
		if role, capture := roleOf(sources[i].Name); role == diagnosis.MainLog && sources[i].Events > 0 {
			s.captures[capture] = diagnosis.Device{Key: capture}
		}
	}
	s.nameCaptures()

	shared := s.sharedDevices()
	s.deviceLogs = nil
	for i := range sources {
		src := &sources[i]
		device, known := shared(src.Name)
		if !known {
			role, capture := roleOf(src.Name)
			device, known = s.captures[capture]
			device.Role = role
		}
		if !known {
			continue
		}

		s.deviceLogs = append(s.deviceLogs, deviceLog{src.Name, device, src.Last.Time})
		for j := range src.Streams {
			stream := &src.Streams[j]
			isServer := stream.Kind == diagnosis.Controller || stream.Kind == diagnosis.Router
			if !isServer && stream.Host == "" {
				stream.Device = device
			}
		}
	}
}

// nameCaptures names each capture after its host, if its files agree on one.
func (s *Set) nameCaptures() {
	hosts := map[string][]string{}
	identities := map[string][]string{}
	for _, f := range s.clients {
		capture := s.captureOf(f.source)
		// Phones call themselves localhost.
		if f.hostname != "" && f.hostname != "localhost" {
			hosts[capture] = append(hosts[capture], f.hostname)
		}
		for _, id := range f.identities {
			identities[capture] = append(identities[capture], id.name)
		}
	}

	for capture := range s.captures {
		names := slices.CompactFunc(hosts[capture], strings.EqualFold)
		if len(names) == 0 && len(identities[capture]) > 0 {
			names = []string{slices.Min(identities[capture])}
		}
		if len(names) == 1 {
			s.captures[capture] = diagnosis.Device{Key: strings.ToLower(names[0]), Name: names[0]}
		}
	}
}

// captureOf returns the capture that has a file, or else the file's directory. Dumps lie one level down.
func (s *Set) captureOf(source string) string {
	dir := path.Dir(slashed(source))
	_, isCapture := s.captures[dir]
	if _, inCapture := s.captures[path.Dir(dir)]; inCapture && !isCapture {
		return path.Dir(dir)
	}
	return dir
}

// sharedDevices returns a lookup for the devices in a summary. A bundle keeps the directories of a log only if its base
// name is ambiguous.
func (s *Set) sharedDevices() func(source string) (diagnosis.Device, bool) {
	byBase := map[string][]deviceLog{}
	for _, l := range s.sharedLogs {
		base := path.Base(slashed(l.Source))
		byBase[base] = append(byBase[base], l)
	}
	return func(source string) (diagnosis.Device, bool) {
		source = slashed(source)
		alike := byBase[path.Base(source)]
		for _, l := range alike {
			if len(alike) == 1 || strings.HasSuffix(source, path.Clean("/"+slashed(l.Source))) {
				return l.Device, true
			}
		}
		return diagnosis.Device{}, false
	}
}
