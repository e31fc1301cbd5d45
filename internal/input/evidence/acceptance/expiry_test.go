package acceptance

import (
	"crypto/x509"
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/prometheus"
	"zlog/internal/report/summary"
)

func TestExpiry_IsANoteAndAMetric(t *testing.T) {
	ofController := func(o option) files { return controller("east").with(server("east", o)) }
	ofRouter := func(o option) files {
		return router().with(files{"gate.server.cert": issue(root, "gate", "", sans("gate.quarry.example"), o).pem()})
	}
	ofCA := func(o option) files { return controllerUnder(issue(nil, "old", "", authority, o), "east") }
	for _, test := range []struct {
		input func(option) files
		days  int
		want  string
	}{
		{ofController, 29, "east-server.pem on 2026-06-02 12:00 UTC. Renew the controller's"},
		{ofController, 31, ""},
		{ofRouter, 6, "gate.server.cert on 2026-05-10 12:00 UTC. Search the router's"},
		{ofRouter, 8, ""},
		{ofCA, 2, "on 2026-05-06 12:00 UTC. Renew the CA"},
	} {
		end := logTime.AddDate(0, 0, test.days)
		result := analyze(t, test.input(func(c *x509.Certificate) { c.NotAfter = end }).with(dated).write(t)).Result
		notes := strings.Join(summary.ForResult(result).Limitations, " ")
		if result.Verdict != diagnosis.Healthy || !strings.Contains(notes, test.want) ||
			strings.Contains(notes, "Expiring") != (test.want != "") {
			t.Errorf("%d days: %s, with the notes %q", test.days, result.Verdict, notes)
		}
		var metrics strings.Builder
		err := prometheus.Write(&metrics, prometheus.MetricsOf(result))
		if err != nil || !strings.Contains(metrics.String(), fmt.Sprintf("} %d\n", end.Unix())) {
			t.Errorf("%d days: %v, with the metrics\n%s", test.days, err, &metrics)
		}
	}
}
