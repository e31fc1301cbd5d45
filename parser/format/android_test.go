package format

import (
	"testing"

	"zlog/internal/data/event"
)

func TestClient_LocationCutByAndroid(t *testing.T) {
	for _, place := range []string{"ziti-sdk:ziti_ctrl.c:177 ctrl_", "tunnel-cbs:ziti_tunnel_ctrl.c:", "ziti-sdk:ziti.c:17"} {
		var e event.Event
		if Client.Parse(&e, "[        1.000] W "+place+": no route: gone"); e.Msg != "no route: gone" {
			t.Errorf("%s: the message is %q", place, e.Msg)
		}
	}
}
