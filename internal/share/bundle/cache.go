package bundle

import (
	"sync"

	"zlog/internal/share/redact"
)

// Deriving these from the pack costs more than redacting a small report, so a process that writes several reports does
// it once. Callers must not modify the results.
var (
	cachedSteps      = cacheLast(ruleSteps)
	cachedCommands   = cacheLast(ruleCommands)
	cachedSentences  = cacheLast(ruleSentences)
	cachedStatements = cacheLast(func(text string) (parsed parsedStatements) {
		parsed.config, parsed.err = redact.LoadStatements(statementsFile, []byte(text))
		return parsed
	})
)

type parsedStatements struct {
	config *redact.Config
	err    error
}

// cacheLast returns a function that calls compute only if its argument differs from that of the previous call.
// It is safe for concurrent use.
func cacheLast[K comparable, V any](compute func(K) V) func(K) V {
	var (
		mu    sync.Mutex
		last  *K
		value V
	)
	return func(key K) V {
		mu.Lock()
		defer mu.Unlock()
		if last == nil || *last != key {
			value = compute(key)
			last = &key
		}
		return value
	}
}
