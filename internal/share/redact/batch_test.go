package redact

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// Parallel and sequential redaction must produce the same aliases, even if a worker's share starts inside a PEM block
// or a name first appears while copying.
func TestBatch_ParallelMatchesSequential(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	var lines []string
	for i := range 1000 {
		lines = append(lines,
			fmt.Sprintf(`{"address":"tls:10.%d.7.%d:6262","level":"info","msg":"dialing raft peer channel","time":"2026-11-22T19:32:09.475Z"}`, i%20, i%250),
			fmt.Sprintf(`{"level":"info","msg":"router already connected id: 3waMmq7w7, name: hall-%d","routerId":"north-%d","time":"2026-11-22T19:32:09.475Z"}`, i/3, i%90),
			fmt.Sprintf("the job of hall-%d on north-%d ended with 3", i%700, i%100),
			"MHcCAQEEIBkg4LVWM9nuwNSk3yByxZpYRTBnVJk5GkMuMbCRnVeEoAoGCCqGSM49", "AwEHoUQDQgAEsecretsecretPEMbody==",
			"-----END EC PRIVATE KEY-----",
			"2026-11-22T19:32:09.475123456Z stdout P {\"level\":\"info\",\"msg\":\"client Olga Fer",
			"2026-11-22T19:32:09.475123457Z stdout F nandez requesting configTypes: []\",\"time\":\"x\"}")
	}
	redacted := func(alone, learn bool) (string, []Entry, Review) {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		for _, l := range lines {
			if !learn {
				break
			}
			if r.RewoundStream("x").Learn([]byte(l)); alone {
				r.Flush()
			}
		}
		s := r.RewoundStream("x")
		for _, l := range lines {
			if s.QueueRedacted([]byte(l), true, func(got []byte) { out.Write(got) }); alone {
				r.Flush()
			}
		}
		r.Flush()
		return out.String(), r.Map(), r.Review()
	}
	for _, learn := range []bool{true, false} {
		want, entries, check := redacted(true, learn)
		got, gotEntries, gotCheck := redacted(false, learn)
		if got != want || len(want) < 5*minParallelBytes || strings.Contains(got, "hall-") && learn {
			t.Errorf("learned %v: outputs differ or contain names", learn)
		}
		if !reflect.DeepEqual(gotEntries, entries) || !reflect.DeepEqual(gotCheck, check) || len(entries) < 500 {
			t.Errorf("learned %v: the maps differ: %d entries, want %d", learn, len(gotEntries), len(entries))
		}
	}
}

// A worker must handle values that were never learned, even when the shared table's arena is already in use.
func TestBatch_WorkerFindsUnlearnedValue(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	if got := r.RedactText("client 'Olga Fernandez' is gone"); !strings.Contains(got, "-1") {
		t.Fatal(got)
	}
	var out strings.Builder
	s := r.RewoundStream("x")
	for i := range 2000 {
		s.QueueRedacted(fmt.Appendf(nil, `{"level":"info","msg":"router already connected id: 3waMmq7w7, name: hall-%d","routerId":"north-%d","time":"2026-11-22T19:32:09.475Z"}`, i/3, i%90), true,
			func(got []byte) { out.Write(got) })
	}
	r.Flush()
	if got := out.String(); len(got) < 2*minParallelBytes || strings.Contains(got, "hall-") || strings.Contains(got, "north-") {
		t.Errorf("%d bytes: %.300s", len(got), got)
	}
}

func TestStream_BlankLinesTakeBoundedMemory(t *testing.T) {
	r, err := New(Standard)
	if err != nil {
		t.Fatal(err)
	}
	s, written := r.RewoundStream("blank.log"), 0
	for range 10 * maxBatchLines {
		s.QueueRedacted(nil, true, func(text []byte) { written += len(text) })
	}
	if written < 8*maxBatchLines {
		t.Errorf("only %d of %d lines were written before Flush", written, 10*maxBatchLines)
	}
}
