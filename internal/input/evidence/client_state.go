package evidence

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"sort"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/base/textutil"
)

// A clientFile is what a dump, a status or the output of a network command says about a client's device.
type clientFile struct {
	source     string
	kind       Kind
	hostname   string
	at         time.Time // zero if it is not stated; for a status, the earliest time that fits
	identities []*identityState
	routes     []route
	adapters   map[string]string // names by IP address
}

// identityState is the state of one identity in a tunneler.
type identityState struct {
	name                    string
	obstacle                Check   // why it has no API session; "" if the file shows no reason
	state                   quote   // shows the obstacle, or that there is none
	blocked                 []quote // the services whose posture checks fail, according to the controller
	posture                 postureJudge
	connected, disconnected []quote // edge routers
}

// A postureJudge says who evaluates an identity's posture checks. A client's files have only the controller's result.
// With an HA or 2.x controller, the client sends its posture data to the routers instead, so that the controller takes
// every check for failed; see library/posture.c in ziti-sdk-c 1.18.7, and openziti/ziti#3981.
type postureJudge int

// Where the files about one identity disagree, the greater value holds.
const (
	unknownJudge postureJudge = iota
	controllerJudges
	routersJudge
)

// judgeOfVersion returns who evaluates posture checks with a standalone controller of a version such as v1.6.8.
func judgeOfVersion(version string) postureJudge {
	switch major, _, found := strings.Cut(strings.TrimPrefix(version, "v"), "."); {
	case !found || strings.HasSuffix(version, "0.0.0"):
		return unknownJudge
	case major == "0" || major == "1":
		return controllerJudges
	}
	return routersJudge
}

// A quote is a line of a client's file, reduced to the name of its subject and a state that reveals nothing private.
type quote struct {
	Line  int    `json:"line"`
	Name  string `json:"name"`
	State string `json:"state"`
}

// addClientFile parses a file of one of the kinds that describe a client.
func (s *Set) addClientFile(name string, kind Kind, data []byte) error {
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(normalize(data)))
	if statuses := repliesWithData(text); kind == KindTunnelStatus && len(statuses) > 1 {
		if len(statuses) > maxStatuses {
			return fmt.Errorf("%s: has more than %d statuses; keep the last one of each device", name, maxStatuses)
		}
		for _, span := range statuses[:len(statuses)-1] {
			if err := s.addClientText(name, kind, text[:span[1]]); err != nil {
				return err
			}
		}
	}
	return s.addClientText(name, kind, text)
}

const maxStatuses = 20

// addClientText adds what a text says about a client. Of several statuses, only the last counts.
func (s *Set) addClientText(name string, kind Kind, text string) error {
	f := &clientFile{source: name, kind: kind}
	var err error
	switch kind {
	case KindHostNetwork:
		f.parseNetwork(text)
	case KindTunnelStatus:
		err = f.parseStatus(text)
	default:
		err = f.parseDumps(text)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}

	if kind == KindTunnelStatus && len(f.identities) == 0 {
		s.skipped = append(s.skipped, Skip{name, NoIdentities})
	}
	s.clients = append(s.clients, f)
	return nil
}

var errIncompleteState = errors.New("the output is incomplete or malformed; save all of it again")

// replyStart matches the beginning of a tunneler's reply to a command.
var replyStart = textutil.LazyRegexp(`\{\s*"Success"`)

// repliesWithData returns the start and the end of each reply in a text that has data, such as a status. It returns nil
// if a reply is incomplete.
func repliesWithData(text string) (spans [][2]int) {
	for end := 0; ; {
		found := replyStart().FindStringIndex(text[end:])
		if found == nil {
			return spans
		}

		start := end + found[0]
		decoder := json.NewDecoder(strings.NewReader(text[start:]))
		if decoder.Decode(new(anyJSON)) != nil {
			return nil
		}
		end = start + int(decoder.InputOffset())
		if gjson.Get(text[start:end], "Data").Exists() {
			spans = append(spans, [2]int{start, end})
		}
	}
}

// WithoutStatuses returns a terminal session with blank lines in place of the tunneler's statuses, or nil unless it has
// both a status and the reply to another command.
func WithoutStatuses(session []byte) []byte {
	if !bytes.Contains(session, []byte(`"Identities"`)) {
		return nil
	}
	spans := repliesWithData(string(session))
	if len(spans) == 0 || len(spans) == len(replyStart().FindAllIndex(session, -1)) {
		return nil
	}

	var rest []byte
	end := 0
	for _, span := range spans {
		rest = append(rest, session[end:span[0]]...)
		rest = append(rest, bytes.Repeat([]byte("\n"), countLines(session[span[0]:span[1]]))...)
		end = span[1]
	}
	return append(rest, session[end:]...)
}

// replyData returns the data in a tunneler's last reply. Old versions wrap that in "received response <…>".
func replyData(text string) (gjson.Result, bool) {
	start, end := strings.IndexByte(text, '{'), strings.LastIndexByte(text, '}')
	if all := repliesWithData(text); len(all) > 0 {
		start, end = all[len(all)-1][0], all[len(all)-1][1]-1
	}
	if start < 0 || end < start || !gjson.Valid(text[start:end+1]) {
		return gjson.Result{}, false
	}
	reply := gjson.Result{Type: gjson.JSON, Raw: text[start : end+1], Index: start}
	if data := reply.Get("Data"); data.Exists() {
		return data, true
	}
	return reply, true
}

// lineFinder returns a function that converts an offset in a text to a line number.
func lineFinder(text string) func(offset int) int {
	var ends []int
	for i := range len(text) {
		if text[i] == '\n' {
			ends = append(ends, i)
		}
	}
	return func(offset int) int { return 1 + sort.SearchInts(ends, offset) }
}

// postureType matches the type of a posture check, such as OS or PROCESS_MULTI.
var postureType = textutil.LazyRegexp(`^[A-Z_]{2,16}$`)

// uptimePeriod is the time after which the Duration of a status repeats, 49.7 days. It is a 32-bit number of
// milliseconds; see get_tunnel_status in ziti-tunnel-sdk-c 1.18.7.
const uptimePeriod = (1 << 32) * time.Millisecond

// notBefore returns the first of the possible times of a status, from earliest on, that is not before limit.
func notBefore(earliest, limit time.Time) time.Time {
	if earliest.IsZero() || !earliest.Before(limit) {
		return earliest
	}
	return earliest.Add(limit.Sub(earliest).Truncate(uptimePeriod)).Add(uptimePeriod)
}

// parseStatus parses tunnel_status; see programs/ziti-edge-tunnel/include/model/dtos.h in ziti-tunnel-sdk-c 1.16.
func (f *clientFile) parseStatus(text string) error {
	data, ok := replyData(text)
	if !ok {
		return errIncompleteState
	}

	if start := data.Get("StartTime").Time(); !start.IsZero() {
		uptime := time.Duration(data.Get("Duration").Int()) * time.Millisecond
		f.at = start.Add((uptime%uptimePeriod + uptimePeriod) % uptimePeriod)
	}

	lineAt := lineFinder(text)
	for _, row := range data.Get("Identities").ForEach {
		id := &identityState{name: cmp.Or(row.Get("Name").Str, stem(row.Get("Identifier").Str))}
		id.posture = judgeOfVersion(row.Get("ControllerVersion").Str)
		f.at = notBefore(f.at, row.Get("ServiceUpdatedTime").Time().Add(-time.Minute))

		for _, flag := range []struct {
			key      string
			is       gjson.Type
			obstacle Check
		}{
			{"Active", gjson.False, IdentityDisabled},
			{"NeedsExtAuth", gjson.True, LoginPending},
			{"MfaNeeded", gjson.True, MFAPending},
			{"Loaded", gjson.False, NotAuthenticated},
			{"Loaded", gjson.True, ""}, // set after a failed attempt to authenticate too, and never cleared
		} {
			if value := row.Get(flag.key); value.Type == flag.is {
				id.obstacle = flag.obstacle
				id.state = quote{lineAt(value.Index), id.name, flag.key + ": " + value.Raw}
				break
			}
		}

		for _, service := range row.Get("Services").ForEach {
			// A service that the identity only hosts is never accessible, but lists no posture check.
			failing := service.Get("PostureChecks.#(IsPassing==false)")
			accessible := service.Get("IsAccessible")
			if failing.Exists() && accessible.Type == gjson.False {
				state := "IsAccessible: false, QueryType: " + postureType().FindString(failing.Get("QueryType").Str) +
					", IsPassing: false"
				id.blocked = append(id.blocked, quote{lineAt(accessible.Index), service.Get("Name").Str, state})
			}
		}

		f.identities = append(f.identities, id)
	}
	return nil
}
