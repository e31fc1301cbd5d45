package evidence

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
)

// The lines of ziti_dump in ziti-sdk-c/library/ziti.c, from 1.1 to 1.16.
var (
	dumpHostname = textutil.LazyRegexp(`(?m)^Hostname:[ \t]+([^/\s]+)`)
	dumpTime     = textutil.LazyRegexp(`(?m)^Current time: (\S+)`)
	dumpIdentity = textutil.LazyRegexp(`(?m)^Identity:\s+(.+)\[.*\]`)
	dumpSource   = textutil.LazyRegexp(`Config Source:\s+(.+)`)
	// Older versions print the number of the state.
	dumpSession = textutil.LazyRegexp(
		`enabled\[false\]|No Session found|auth_state\[\w*[Aa]uth\w*\]|api_session_state\[\d\]`)
	dumpSecondaryJWT = textutil.LazyRegexp(`(?m)^Secondary JWT: (\S+)`)
	dumpSigners      = textutil.LazyRegexp(`(?m)^ext signers\[[1-9]`)
	dumpValidToken   = textutil.LazyRegexp(`issuer\[(.*?)\] expiration\[\d+\] claims`)
	// wiki: id[YQ8Y] perm(dial=true,bind=false)
	dumpService = textutil.LazyRegexp(`(?m)^(?:\s*posture queries\[0\]:)?(.+): id\[\S+\] perm\(`)
	// Controller:	[v2.0.3] https://ctrl1.example:1280
	dumpController = textutil.LazyRegexp(`(?m)^Controller:\s+\[(.*?)\]`)
	dumpFailing    = textutil.LazyRegexp(`type\[[A-Z_]+\] is_passing\[false\]`)
	// "ch[0] er1" above "connected[N]" or, in 1.1, "ch[0](er1@tls://er1.example:3022) Disconnected"
	dumpChannel = textutil.LazyRegexp(
		`(?m)^ch\[\d+\][ (](.+?)(?:@\S+\))?\s+(connected\[[YN]\]|Disconnected|connected)`)
)

const dumpContext = "Ziti Context:"

// StartsDump reports whether a line of a log is the first of an identity dump. Apple's tunnel logs one when it stops.
func StartsDump(line []byte) bool {
	line = bytes.TrimRight(line, "= \r") // a collector's prefix may precede the heading
	return bytes.HasSuffix(line, []byte("======= Application Info")) ||
		bytes.HasPrefix(line, []byte(dumpContext)) || bytes.HasSuffix(line, []byte(dumpContext))
}

func firstGroup(re *regexp.Regexp, text string) string {
	if m := re.FindStringSubmatch(text); m != nil {
		return strings.TrimSpace(m[1])
	}
	return ""
}

// parseDumps parses the dumps in a file, or those in the strings of a JSON reply.
func (f *clientFile) parseDumps(text string) (err error) {
	lineAt := lineFinder(text)
	if !strings.Contains(text, dumpContext+`\`) {
		return f.parseDumpText(text, lineAt)
	}
	data, _ := replyData(text)
	for _, dump := range data.ForEach {
		err = cmp.Or(err, f.parseDumpText(dump.Str, func(int) int { return lineAt(dump.Index) }))
	}
	if len(f.identities) == 0 {
		return errIncompleteState
	}
	return err
}

func (f *clientFile) parseDumpText(text string, lineAt func(offset int) int) error {
	f.hostname = firstGroup(dumpHostname(), text)
	f.at, _ = time.Parse(time.RFC3339, firstGroup(dumpTime(), text))
	dumps := strings.SplitAfter(text, dumpContext)
	start := len(dumps[0])
	for _, dump := range dumps[1:] {
		session := dumpSession().FindStringIndex(dump)
		if session == nil || !strings.Contains(dump, "\nConnections:") {
			return errIncompleteState
		}
		cite := func(name string, from, to int) quote { return quote{lineAt(start + from), name, dump[from:to]} }
		id := &identityState{name: cmp.Or(firstGroup(dumpIdentity(), dump), stem(firstGroup(dumpSource(), dump)))}
		id.state = cite(id.name, session[0], session[1])
		id.obstacle = obstacleIn(dump, id.state.State)
		id.blocked = blockedServices(dump, cite)
		id.posture = judgeIn(dump)
		for _, m := range dumpChannel().FindAllStringSubmatchIndex(dump, -1) {
			router := cite(dump[m[2]:m[3]], m[4], m[5])
			if router.State == "connected[Y]" || router.State == "connected" {
				id.connected = append(id.connected, router)
			} else {
				id.disconnected = append(id.disconnected, router)
			}
		}
		f.identities = append(f.identities, id)
		start += len(dump)
	}
	return nil
}

// obstacleIn returns why the identity of a dump has no API session, given the line with its state.
func obstacleIn(dump, state string) Check {
	tokens := dumpValidToken().FindAllStringSubmatch(dump, -1)
	issuer := firstGroup(dumpSecondaryJWT(), dump)
	lacksSecondary := issuer != "" && !slices.ContainsFunc(tokens, func(m []string) bool { return m[1] == issuer })
	lacksPrimary := tokens == nil && dumpSigners().MatchString(dump) && !strings.Contains(dump, "Identity Cert:")
	isPartial := state == "auth_state[PartiallyAuthenticated]" || state == "api_session_state[2]"
	switch {
	case state == "enabled[false]":
		return IdentityDisabled
	case state == "auth_state[FullyAuthenticated]" || state == "api_session_state[3]":
		return ""
	case isPartial && !lacksSecondary:
		return MFAPending
	case isPartial || lacksPrimary:
		return LoginPending
	}
	return NotAuthenticated
}

// judgeIn returns who evaluates the posture checks of a dump's identity. An SDK that is too old to print the
// controller's version sends its posture data to the controller.
func judgeIn(dump string) postureJudge {
	if strings.Contains(dump, "\nController[HA]") || strings.Contains(dump, " posture[Y]") {
		return routersJudge
	}
	return max(controllerJudges, judgeOfVersion(firstGroup(dumpController(), dump)))
}

// blockedServices returns the services of which every policy has a failing posture check. One passing policy suffices.
func blockedServices(dump string, cite func(name string, from, to int) quote) (blocked []quote) {
	services := dumpService().FindAllStringSubmatchIndex(dump, -1)
	for i, m := range services {
		section := dump[m[1]:]
		if i+1 < len(services) {
			section = dump[m[1]:services[i+1][0]]
		}
		policies := strings.Split(section, "posture query set[")[1:]
		passes := func(policy string) bool { return !dumpFailing().MatchString(policy) }
		if at := dumpFailing().FindStringIndex(section); at != nil && !slices.ContainsFunc(policies, passes) {
			blocked = append(blocked, cite(dump[m[2]:m[3]], m[1]+at[0], m[1]+at[1]))
		}
	}
	return blocked
}
