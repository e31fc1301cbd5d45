package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"zlog/internal/input/evidence"
)

// maxAdviceBytes limits the policy advisor to about 1,000 rows. It sends the controller a request for each pair of a
// service and an identity, of which a large network has millions.
const maxAdviceBytes = 80 << 10

// adviceArgs go by service, because a network has fewer services than identities.
var adviceArgs = []string{"edge", "policy-advisor", "services", "-q"}

// collectAdvice stores the rows of the first command that prints any, up to the size limit or the timeout.
func (in *instance) collectAdvice(ctx context.Context, commands []*command) {
	const name, what = "policy-advisor.txt", "the policy advisor's rows"
	var err error
	for _, cmd := range commands {
		var data []byte
		data, err = in.output(ctx, cmd, maxAdviceBytes)
		data = data[:bytes.LastIndexByte(data, '\n')+1]
		if evidence.Detect(name, data) != evidence.KindAdvice {
			if err == nil { // a dry run, or a network without services
				return
			}
			continue
		}

		rows, scrubErr := evidence.Scrub(evidence.KindAdvice, data)
		if scrubErr != nil {
			err = scrubErr
			continue
		}

		// As in a terminal session, the prompts show what was asked and that the output is complete.
		session := slices.Concat([]byte("$ ziti "+strings.Join(adviceArgs, " ")+"\n"), rows)
		if err == nil {
			session = append(session, "$\n"...)
		}
		in.store(file{path.Join(in.dir, name), cmd.String(), inMemory(session)})

		if errors.Is(err, errTooLarge) {
			err = &commandError{command: cmd.String(), reason: fmt.Sprintf(
				"kept only the first %d KiB; run it for one service to get the rest", maxAdviceBytes>>10)}
		}
		if err == nil {
			in.progress(in.dir, "collected %s", what)
		}
		break
	}

	if err != nil {
		in.recordFailedCommand(ctx, in.dir, what, err, false)
	}
}
