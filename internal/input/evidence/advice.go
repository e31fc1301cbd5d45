package evidence

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

// Advice is a row of "ziti edge policy-advisor", which is the same in 1.6 and 2.0: ziti/cmd/edge/policy_advisor.go. A
// row without a service says that the identity has no services, and one without an identity that the service has none.
type Advice struct {
	Position
	Identity        string `json:"identity,omitempty"`
	Service         string `json:"service,omitempty"`
	IdentityRouters int    `json:"identity_routers"`
	ServiceRouters  int    `json:"service_routers"`
	CommonRouters   int    `json:"common_routers"`
	OnlineRouters   int    `json:"online_routers"` // among the common ones
	Dial            bool   `json:"dial"`
	Bind            bool   `json:"bind"`
	Alone           bool   `json:"alone,omitempty"` // the row was the command's only one, so the user asked about it
	Asked           bool   `json:"asked,omitempty"` // the command line names the identity
}

// These methods alone say what a pair's row means. Both the checks and State ask them.

func (a *Advice) hasAccess() bool          { return a.Dial || a.Bind }
func (a *Advice) identityHasRouter() bool  { return a.IdentityRouters > 0 }
func (a *Advice) serviceHasRouter() bool   { return a.ServiceRouters > 0 }
func (a *Advice) sharesRouter() bool       { return a.CommonRouters > 0 }
func (a *Advice) sharesOnlineRouter() bool { return a.OnlineRouters > 0 }

// defaultAdmin is the identity that a controller creates for its administrator. It has no services.
const defaultAdmin = "Default Admin"

// The first line and the end of the guide that the advisor prints without --quiet.
const (
	adviceGuideStart    = "Policy General Guidelines"
	adviceGuideEnd      = "--------"
	maxAdviceGuideLines = 100
)

var (
	// OKAY : laptop-17 (1) -> wiki (2) Common Routers: (1/1) Dial: Y Bind: N
	adviceRow = textutil.LazyRegexp(`^(?:OKAY|ERROR) ?: (.+?) ?\((\d{1,9})\) ?-> ?(.+?) ?\((\d{1,9})\) ?` +
		`Common ?Routers: ?\((\d{1,9})/(\d{1,9})\) ?Dial: ?([YN]) ?Bind: ?([YN])$`)
	// ERROR: Default Admin
	//   - Identity does not have access to any services. Adjust service policies.
	adviceOrphan = textutil.LazyRegexp(`^ERROR: (.+?) *- (?:(Identity) does not have access|Service is not accessible)`)
)

// findAdvice returns the number of lines at the start of lines that the policy advisor printed.
func findAdvice(lines [][]byte) int {
	if first := bytes.TrimLeft(lines[0], " "); len(first) == 0 || !bytes.ContainsAny(first[:1], "OEP") {
		return 0
	}
	return readAdvice(lines, func(Advice) {})
}

// readAdvice passes the rows at the start of lines to visit, and returns the number of lines that it read.
func readAdvice(lines [][]byte, visit func(Advice)) (n int) {
	text := func(i int) string { return string(bytes.TrimSpace(lines[i])) }
	if text(0) == adviceGuideStart {
		guide := lines[:min(len(lines), maxAdviceGuideLines)]
		n = 1 + slices.IndexFunc(guide, func(l []byte) bool { return bytes.HasPrefix(l, []byte(adviceGuideEnd)) })
	}

	inDetail := false // the lines below a row repeat what its numbers say
	for n < len(lines) {
		row, used := parseAdviceRow(lines[n:])
		switch line := text(n); {
		case used > 0:
			row.Line = n + 1
			visit(row)
			n += used
			inDetail = false
			continue
		case n == 0:
			return 0
		case line == "" || isRule(line) || pagerPrompt().MatchString(line):
			inDetail = false
		case strings.HasPrefix(line, "- ") || inDetail && !strings.ContainsAny(line, ":$^"):
			inDetail = true
		default:
			return n
		}
		n++
	}
	return n
}

// parseAdviceRow parses the row at the start of lines, which may be wrapped, and returns its number of lines or 0.
func parseAdviceRow(lines [][]byte) (Advice, int) {
	const maxLines = 5
	var text strings.Builder
	for i, line := range lines[:min(len(lines), maxLines)] {
		trimmed := bytes.TrimSpace(line)
		startsRow := bytes.HasPrefix(trimmed, []byte("OKAY")) || bytes.HasPrefix(trimmed, []byte("ERROR:"))
		if startsRow != (i == 0) {
			break
		}

		text.WriteString(strings.TrimRight(string(line), "\r\n"))
		if m := adviceRow().FindStringSubmatch(strings.TrimSpace(text.String())); m != nil {
			number := func(i int) int {
				n, _ := strconv.Atoi(m[i])
				return n
			}
			return Advice{
				Identity:        m[1],
				IdentityRouters: number(2),
				Service:         m[3],
				ServiceRouters:  number(4),
				OnlineRouters:   number(5),
				CommonRouters:   number(6),
				Dial:            m[7] == "Y",
				Bind:            m[8] == "Y",
			}, i + 1
		}

		if m := adviceOrphan().FindStringSubmatch(strings.TrimSpace(text.String())); m != nil && m[2] != "" {
			return Advice{Identity: m[1]}, i
		} else if m != nil {
			return Advice{Service: m[1]}, i
		}
	}
	return Advice{}, 0
}

func (s *Set) addAdvice(p part) error {
	var rows []Advice
	readAdvice(slices.Collect(bytes.Lines(p.text)), func(row Advice) {
		row.Position = p.at(row.Line)
		rows = append(rows, row)
	})

	cmd := p.command
	isCommandKnown := cmd.entity == adviceEntity
	isUnfiltered := isCommandKnown && cmd.scope == scopeAll && !cmd.piped
	asksForPair := cmd.service != "" && cmd.identity != ""
	asksForAll := isCommandKnown && cmd.service == "" && cmd.identity == ""

	// The advisor lists the services of one identity after another, or the reverse, and does not mark its end.
	showsGroups := isUnfiltered && !asksForPair
	group := func(row Advice) listing {
		list := listing{Of: adviceEntity}
		if cmd.byIdentity {
			list.Identity = row.Identity
		} else {
			list.Service = row.Service
		}
		return list
	}

	for i, row := range rows {
		row.Alone = len(rows) == 1 && row.Identity != defaultAdmin && !asksForAll
		row.Asked = isCommandKnown && cmd.identity != ""
		s.mergeAdvice(row)

		list := group(row)
		endsGroup := cmd.finished
		if i+1 < len(rows) {
			next := group(rows[i+1])
			endsGroup = next.Identity != list.Identity || next.Service != list.Service
		}

		list.Position = row.Position
		if showsGroups && endsGroup {
			s.addComplete(p, list)
		}
	}

	if showsGroups && cmd.finished && asksForAll && len(rows) > 0 {
		s.addComplete(p, listing{Position: p.Position, Of: adviceEntity})
	}
	return nil
}

func adviceKey(identity, service string) string { return identity + "\x00" + service }

// mergeAdvice adds a row. Within a file, a later row replaces an earlier one. Files have no order, so between them a
// row without an error does.
func (s *Set) mergeAdvice(row Advice) {
	key := adviceKey(row.Identity, row.Service)
	if known, ok := s.advice.get(key); ok {
		clearsError := !known.isOkay() && row.isOkay()
		if isNewer, isOlder := s.order(row.Position, known.Position); isNewer || clearsError && !isOlder {
			*known = row
		}
	}
	s.advice.add(key, row)
}

func (a *Advice) isPair() bool { return a.Identity != "" && a.Service != "" }

func (a *Advice) isOkay() bool { return (a.Dial || a.Bind) && a.OnlineRouters > 0 }

func (a *Advice) cite() Citation {
	yesNo := map[bool]string{true: "Y", false: "N"}
	text := fmt.Sprintf("%s (%d) -> %s (%d) Common Routers: (%d/%d) Dial: %s Bind: %s", a.Identity, a.IdentityRouters,
		a.Service, a.ServiceRouters, a.OnlineRouters, a.CommonRouters, yesNo[a.Dial], yesNo[a.Bind])
	switch {
	case a.isOkay():
		text = "OKAY : " + text
	case a.Service == "":
		text = a.Identity + " - Identity does not have access to any services"
	case a.Identity == "":
		text = a.Service + " - Service is not accessible by any identities"
	}
	return Citation{Position: a.Position, Kind: KindAdvice, Text: text}
}
