package datamodel

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"

	"zlog/internal/base/textutil"
)

const (
	requestSeconds = "60"            // the CLI's default of 5 is too short for a large list
	commandTimeout = 2 * time.Minute // for a CLI that ignores its own timeout
	maxErrorWidth  = 400
)

// The limits of a query are those of controller/models/base_model.go, 1.1.15 to 2.0.3.
const (
	pageSize  = "500"
	noLimit   = "none"
	maxOffset = 100_000 // a controller skips no more than this
)

// loginLine matches a line of "ziti edge use" (ziti/cmd/edge/use.go, 1.1.15 to 2.0.3):
//
//	id:        ctrl1 | current: false | read-only: false | urL: https://ctrl1:1280/edge/management/v1
var loginLine = textutil.LazyRegexp(`(?mi)^id: +(.+?) \| current: .* \| url: (?:\w+://)?([^/\s]+)`)

// CheckLogins returns an error unless the CLI has each login, and each has its own address. It asks the CLI, so that
// zlog never reads the file with the session tokens.
func CheckLogins(ctx context.Context, logins []string) error {
	out, err := runZiti(ctx, "edge", "use") // without a name, it only lists
	if err != nil {
		return fmt.Errorf("list the logins of the ziti CLI: %w", err)
	}
	addresses := map[string]string{}
	for _, m := range loginLine().FindAllStringSubmatch(string(out), -1) {
		addresses[m[1]] = strings.TrimSuffix(strings.ToLower(m[2]), ":443")
	}
	loginAt := map[string]string{}
	for _, login := range logins {
		address := addresses[login]
		if address == "" {
			return fmt.Errorf("%q is neither a login nor a directory of saved lists; "+
				"log in with: ziti edge login HOST:PORT -i NAME", login)
		}
		if other := loginAt[address]; other != "" {
			return fmt.Errorf("%s and %s are both logged in to %s; log in to each controller at its own address",
				other, login, address)
		}
		loginAt[address] = login
	}
	return nil
}

// Fetch lists the entities of the controller that a login of the ziti CLI is for.
func Fetch(ctx context.Context, login string) (*Model, error) {
	m := &Model{name: login, isLogin: true, lists: map[string]*list{}}
	for _, kind := range kinds {
		l, err := fetchList(ctx, login, kind)
		if err != nil {
			return nil, fmt.Errorf("list the %s of %s: %w", kind, login, err)
		}
		m.lists[kind] = l
	}
	return m, nil
}

// fetchList asks for a list in pages, because the management API ends a request after 10 seconds. A list that changes
// between pages, as a busy network's terminators do, is asked for in one piece, which comes from one transaction.
func fetchList(ctx context.Context, login, kind string) (*list, error) {
	l, err := fetchPages(ctx, login, kind, pageSize)
	if errors.Is(err, errChanged) {
		return fetchPages(ctx, login, kind, noLimit)
	}
	return l, err
}

// fetchPages asks for the entities that are still missing, until the list is complete or a page is empty.
func fetchPages(ctx context.Context, login, kind, limit string) (*list, error) {
	l := &list{}
	for {
		offset := len(l.byID)
		if offset >= maxOffset {
			limit = noLimit
		}

		out, err := runZiti(ctx, "edge", "list", kind, fmt.Sprintf("true skip %d limit %s", offset, limit),
			"-j", "--cli-identity="+login, "--timeout="+requestSeconds)
		if err != nil {
			return nil, err
		}

		if err := l.add(out); err != nil {
			return nil, err
		}
		if len(l.byID) >= l.total || len(l.byID) == offset {
			return l, l.checkComplete()
		}
	}
}

// runZiti returns the standard output of the user's ziti CLI.
func runZiti(ctx context.Context, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	process := exec.CommandContext(ctx, "ziti", args...) //nolint:gosec // The commands are fixed.
	process.WaitDelay = time.Second
	out, err := process.Output()
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, exec.ErrNotFound):
		return nil, errors.New("ziti is not installed, or not in PATH")
	case errors.As(err, &exit) && len(exit.Stderr) > 0:
		message := textutil.Escape(strings.Join(strings.Fields(string(exit.Stderr)), " "))
		return nil, errors.New(textutil.Clip(message, maxErrorWidth))
	}
	return out, err
}
