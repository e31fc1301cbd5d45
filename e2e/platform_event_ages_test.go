package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestEventAges_OldEventExplainsNoNewOne(t *testing.T) {
	t.Parallel()
	const (
		listed    = "%s   Warning   FailedMount   pod/hub-0   MountVolume.SetUp failed: %s not found\n"
		described = "  Warning  FailedMount  %s (x9 over 5d)  kubelet  MountVolume.SetUp failed: %s not found\n"
		bundle    = "^✘ Pod is waiting for the ctrl-plane-cas.*Other findings"
		secret    = "^✘ Controller pod is waiting for a certificate secret"
	)
	cases := map[string]struct{ row, secretAge, bundleAge, want string }{
		"an old secret":    {listed, "55m", "5s", bundle},
		"days ago":         {"ziti   " + listed, "2d3h", "4m2s", bundle},
		"in a description": {described, "3h", "1m", bundle},
		"one retry apart":  {listed, "6m", "5s", secret},
		"an old bundle":    {listed, "5s", "55m", secret},
		"an unknown age":   {listed, "<unknown>", "5s", secret},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			events := fmt.Sprintf(c.row, c.secretAge, `secret "hub-edge-signer-secret"`) +
				fmt.Sprintf(c.row, c.bundleAge, `configmap "hub-ctrl-plane-cas"`)

			_, out, _ := zlogtest.Run(t, events, "diagnose", "-")

			zlogtest.CheckText(t, out, c.want, "")
		})
	}
}
