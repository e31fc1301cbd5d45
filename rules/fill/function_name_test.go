package fill

import "testing"

func TestFunctionNames(t *testing.T) {
	for stack, want := range map[string][2]string{
		"example.com/tunnel/intercept.(*Listener).remove\nmain.main": {"intercept.(*Listener).remove", "remove"},
		"example.com/controller/oidc.(*Storage).process.func1.2":     {"oidc.(*Storage).process.func1.2", "process"},
		"github.com/openziti/channel/v4.(*impl).rx":                  {"channel/v4.(*impl).rx", "rx"},
		"ziti_close_channel": {"ziti_close_channel", "ziti_close_channel"},
	} {
		if got := [2]string{QualifiedTopFunction(stack), BareTopFunction(stack)}; got != want {
			t.Errorf("%s: got %q, want %q", stack, got, want)
		}
	}
}
