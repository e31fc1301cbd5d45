package builtin

import (
	"fmt"
	"os"
	"testing"

	"zlog/internal/base/testscope"
)

func TestReferences_JSONLayoutDoesNotMatter(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	set, err := Load(os.DirFS("../../.."), nil)
	if err != nil {
		t.Fatal(err)
	}
	for compact, rewritten := range map[string]string{
		`{"msg":"disconnected","routerId":"ra"}`:             `{"routerId": "ra", "msg": "disconnected"}`,
		`{"key":"default-\u003etls:rb-\u003edefault"}`:       `{"key": "default->tls:rb->default"}`,
		`{"func":"openziti/sdk-golang/ziti","router":"er1"}`: `{"router": "er1", "func": "openziti/sdk-golang/ziti"}`,
	} {
		got, want := set.References(rewritten), set.References(compact)
		if len(want) != 1 || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s mentions %v, want %v", rewritten, got, want)
		}
	}
}
