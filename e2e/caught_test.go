package e2e

import (
	"encoding/json"
	"testing"

	"zlog/internal/diagnosis"
)

// A controller logs a recovered panic on one line and its stack on the following lines. They form one finding, whose
// evidence is the first line.
func TestACaughtPanicIsOneFindingWithItsLine(t *testing.T) {
	_, out, errOut := zlog(t, `[ 812.604]   ERROR ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1: panic caught by timeout next: runtime error: invalid memory address or nil pointer dereference
goroutine 158 [running]:
github.com/openziti/ziti/controller/response.EdgeResponseMapper.toRestModel(...)
	github.com/openziti/ziti/controller/response/edge_response_mapper.go:90
github.com/openziti/ziti/controller/response.EdgeResponseMapper.MapApiError(...)
	github.com/openziti/ziti/controller/response/edge_response_mapper.go:60 +0x45
`, "diagnose", "-o", "json")
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	if len(r.Diagnoses) != 1 || r.Diagnoses[0].ID != "defect-ziti-1983" || len(r.Diagnoses[0].Evidence) != 1 || r.Diagnoses[0].Evidence[0].Line != 1 {
		t.Errorf("%+v", r.Diagnoses)
	}
}
