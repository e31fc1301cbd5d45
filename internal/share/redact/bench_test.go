package redact

import (
	"bytes"
	"fmt"
	"testing"
)

// BenchmarkRedact measures both passes, learning and copying, over a typical controller log.
func BenchmarkRedact(b *testing.B) {
	var log [][]byte
	for i := range 5000 {
		log = append(log,
			fmt.Appendf(nil, `{"file":"github.com/openziti/ziti/controller/raft/fsm.go:201","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":%d,"level":"info","msg":"apply log with type *model.CreateIdentityWithEnrollmentsCmd","time":"2026-11-22T19:32:09.475Z"}`, i),
			fmt.Appendf(nil, `{"address":"tls:10.%d.7.%d:6262","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"info","msg":"dialing raft peer channel","time":"2026-11-22T19:32:09.475Z"}`, i%200, i%250),
			fmt.Appendf(nil, `{"file":"github.com/openziti/ziti/controller/model/router_manager.go:251","func":"github.com/openziti/ziti/controller/model.(*RouterManager).MarkConnected","level":"info","msg":"router er-%d connected","routerId":"3wa%dMmq7w7","time":"2026-11-22T19:32:09.475Z"}`, i%1000, i%10))
	}
	b.SetBytes(int64(len(bytes.Join(log, []byte("\n")))))
	for b.Loop() {
		r, err := New(Standard, mustLoadStatements(b))
		if err != nil {
			b.Fatal(err)
		}
		s := r.RewoundStream("x")
		for _, l := range log {
			s.Learn(l)
		}
		s = r.RewoundStream("x")
		for _, l := range log {
			s.Line(l)
		}
	}
}
