// Package loggen writes the logs of a simulated OpenZiti network, for benchmarks and for tests on large inputs. As in
// real logs, most lines are successful dials, among port scans and clients that briefly lose their connection.
package loggen

import (
	"bufio"
	_ "embed"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"
)

//go:embed lines.yaml
var linesYAML []byte

// Start is when the logs begin.
var Start = time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)

// FailingService is the service whose backend server is down during the outage.
const FailingService = "service1"

// Network describes what to simulate. The same Network always gives the same logs.
type Network struct {
	Controllers, Routers, Clients int  // at least one of each
	Hosts                         int  // hosting tunnelers, each with a service of its own; at least one
	OnlyHosts                     bool // write no other logs

	Duration     time.Duration
	DialInterval time.Duration // between the dials of the whole network

	OutageFrom, OutageUntil time.Duration // since Start; both zero if there is no outage
}

// Truth is what happened to the dials of FailingService.
type Truth struct {
	Dials, Failed             int
	FirstFailure, LastFailure time.Time
}

// Write writes one log per node into dir.
func (n Network) Write(dir string) (Truth, error) {
	s := &simulation{Network: n, dir: dir, logs: map[string]*logFile{}}
	s.random = rand.New(rand.NewPCG(1, 2)) //nolint:gosec // must be repeatable
	if err := s.loadTemplates(); err != nil {
		return Truth{}, err
	}

	s.startTunnelers()
	for minute := time.Duration(0); s.now < n.Duration && s.err == nil; s.now += n.DialInterval {
		if s.now >= minute {
			s.addNoise()
			minute += time.Minute
		}
		s.dial()
	}

	for _, l := range s.logs {
		s.err = errors.Join(s.err, l.Flush(), l.file.Close())
	}
	return s.truth, s.err
}

// simulation is the state of one call of Network.Write.
type simulation struct {
	Network
	dir       string
	random    *rand.Rand
	templates map[string][]string // literal text and the names of values, in turn
	values    map[string]string
	logs      map[string]*logFile
	now       time.Duration // since Start
	away      []int         // the clients that are disconnected
	truth     Truth
	err       error
}

type logFile struct {
	*bufio.Writer
	file *os.File
}

var placeholder = regexp.MustCompile(`\{(start|node|router|client|service|circuit|port)\}`)

func (s *simulation) loadTemplates() error {
	var lines map[string]string
	s.templates = map[string][]string{}
	s.values = map[string]string{"start": Start.Format("2006-01-02T15:04:05.000")}

	err := yaml.Unmarshal(linesYAML, &lines)
	for name, line := range lines {
		s.templates[name] = strings.Split(placeholder.ReplaceAllString(line, "\n$1\n"), "\n")
	}
	return err
}

func name(kind string, i int) string { return kind + strconv.Itoa(i+1) }

func (s *simulation) startTunnelers() {
	for i := range s.Hosts {
		s.values["router"] = name("router", i%s.Routers)
		s.values["service"] = name("service", i)
		s.log(name("host", i), "tunneler-starts", "tunneler-authenticates", "tunneler-hosts", "channel-connects",
			"router-connects")
	}
	for i := range s.Clients {
		s.log(s.selectClient(i), "tunneler-starts", "tunneler-authenticates", "channel-connects", "router-connects")
	}
}

// selectClient makes the following lines about a client and its edge router, and returns the client's name.
func (s *simulation) selectClient(i int) string {
	s.values["client"] = name("client", i)
	s.values["router"] = name("router", i%s.Routers)
	s.values["port"] = strconv.Itoa(32768 + s.random.IntN(28000))
	return s.values["client"]
}

// dial simulates one dial. Each client uses three services.
func (s *simulation) dial() {
	client := s.random.IntN(s.Clients)
	s.selectClient(client)
	host := (client + s.random.IntN(3)) % s.Hosts
	router, service := name("router", host%s.Routers), name("service", host)
	s.values["router"] = router
	s.values["service"] = service
	s.values["circuit"] = strconv.FormatUint(s.random.Uint64(), 36)

	s.log(router, "router-sends-dial")
	s.log(name("host", host), "host-receives-dial")

	if service != FailingService {
		return
	}

	truth := &s.truth
	now := Start.Add(s.now)
	truth.Dials++
	if s.now < s.OutageFrom || s.now >= s.OutageUntil {
		return
	}

	truth.Failed++
	if truth.Failed == 1 {
		truth.FirstFailure = now
	}
	truth.LastFailure = now

	s.log(name("host", host), "backend-refuses")
	s.log(router, "route-fails")
	s.log(name("ctrl", client%s.Controllers), "circuit-fails")
}

// addNoise simulates one minute of what happens besides dials.
func (s *simulation) addNoise() {
	about := func(every time.Duration) bool { return s.random.IntN(int(every/time.Minute)) == 0 }

	for _, i := range s.away {
		s.log(s.selectClient(i), "channel-connects", "router-connects")
	}
	s.away = s.away[:0]

	for i := range s.Clients {
		if about(12 * time.Hour) {
			s.log(s.selectClient(i), "channel-closes", "router-disconnects")
			s.log(s.values["router"], "client-resets")
			s.away = append(s.away, i)
		} else if about(25 * time.Minute) {
			s.log(name("client", i), "tunneler-refreshes")
		}
	}

	for i := range s.Routers {
		s.values["router"] = name("router", i)
		if about(time.Hour) {
			s.log(s.values["router"], "port-scan")
			s.log(name("ctrl", s.random.IntN(s.Controllers)), "router-subscribes")
		}
	}
}

// log writes some of the lines in lines.yaml to the log of a node.
func (s *simulation) log(node string, lines ...string) {
	if s.err != nil || s.OnlyHosts && !strings.HasPrefix(node, "host") {
		return
	}

	out := s.logs[node]
	if out == nil {
		out = &logFile{}
		out.file, s.err = os.Create(filepath.Join(s.dir, node+".log"))
		if s.err != nil {
			return
		}
		out.Writer = bufio.NewWriter(out.file)
		s.logs[node] = out
	}

	s.values["node"] = node

	for _, line := range lines {
		parts := s.templates[line]
		isJSON := strings.HasPrefix(parts[0], "{")
		if !isJSON {
			fmt.Fprintf(out, "(5461)[%13.3f] ", s.now.Seconds())
		}

		for i, part := range parts {
			if i%2 == 1 {
				part = s.values[part]
			}
			fmt.Fprint(out, part) // Flush reports errors
		}

		if isJSON {
			fmt.Fprintf(out, `,"time":"%s"}`, Start.Add(s.now).Format("2006-01-02T15:04:05.000Z"))
		}
		fmt.Fprintln(out)
	}
}
