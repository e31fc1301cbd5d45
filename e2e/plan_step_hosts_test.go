package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestStepHosts_ServiceNameGetsKubectl(t *testing.T) {
	t.Parallel()
	for host, want := range map[string]string{
		"hub.ziti.svc.cluster.local": "kubectl .*rollout restart",
		"hub.ziti.svc.example.test":  "systemctl restart ziti-controller",
	} {
		t.Run(host, func(t *testing.T) {
			logs := map[string]string{}
			for i := range 20 {
				logs[fmt.Sprintf("er%d.log", i%2)] += zlogtest.GoLine(fmt.Sprintf("08:%02d:00", i), "error",
					"unable to connect controller", "func", "github.com/openziti/ziti/router/env.connect",
					"endpoint", "tls:"+host+":6262",
					"error", "error connecting ctrl (dial tcp: lookup "+host+" on 10.0.0.2:53: no such host)")
			}

			steps := zlogtest.Remediation(t, writeLogs(t, logs))

			zlogtest.CheckText(t, zlogtest.StepsText(steps), want, `\$ docker`)
		})
	}
}

func TestStepHosts_RoutersDoNotGetUnitOfController(t *testing.T) {
	t.Parallel()
	rules := writeLogs(t, map[string]string{"site.yaml": "version: 1\ndisable: [intercept-captures-controller]\n"})

	_, out, _ := zlogtest.Run(t, "", "e2e/testdata/causes/intercept-and-healthy-host", "--rules", rules+"/site.yaml")

	zlogtest.CheckText(t, out, "er1 and er2, start the process", "systemctl start ziti-controller")
}
