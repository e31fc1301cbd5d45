package cluster_test

import (
	"fmt"
	"runtime"
	"testing"

	"zlog/internal/pipeline/logtest"
)

// Exports and unpacked archives leave many short logs, and each resembles that of an init container.
func TestSetupLogs_WorkGrowsWithTheirNumber(t *testing.T) {
	allocatedBytes := func(logs int) float64 {
		var entries []string
		for i := range logs {
			entries = append(entries,
				fmt.Sprintf("model-migrated@init%d 1s from=0", i), fmt.Sprintf("started@c%d 2s id=c%d", i, i))
		}

		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		logtest.Build(entries...)
		runtime.ReadMemStats(&after)
		return float64(after.TotalAlloc - before.TotalAlloc)
	}

	if small, large := allocatedBytes(50), allocatedBytes(200); large > 6*small {
		t.Errorf("four times the logs allocate %.1f times the memory", large/small)
	}
}
