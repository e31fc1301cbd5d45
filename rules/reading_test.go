package rules

import (
	"fmt"
	"testing"

	"zlog/internal/data/event"
)

func TestRead_OnlyQuotedValuesTellRepeatsApart(t *testing.T) {
	set := loadPack(t)
	for form, differ := range map[string]bool{
		`{"error":"can't route from %s -> rc","msg":"responded with error"}`:                  true,
		`{"error":"error creating route for [s/a] on [r/%s]","msg":"responded with error"}`:   true,
		`{"error":"service s has no terminators","msg":"responded with error","routerId":%q}`: false,
		`{"msg":"failed (dial tcp %s:8440: i/o timeout)"}`:                                    true,
		`hosted_service[a] client[%s]: failed`:                                                false,
		`ctrl[a] request[/%s] failed`:                                                         true,
		`{"authMethod":"cert","identityId":%q,"msg":"not allowed"}`:                           false,
		`{"_context":"u{reconnecting}-\u003ei{%s/x}","msg":"hello failed"}`:                   false,
	} {
		message := func(router string) uint64 { return set.Read(&event.Match{Text: fmt.Sprintf(form, router)}).Message }
		if got := message("ra") != message("rb"); got != differ {
			t.Errorf("%s: the messages differ: got %v, want %v", form, got, differ)
		}
	}
}
