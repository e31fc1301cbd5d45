package nodes_test

import (
	"fmt"
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestWitnesses_AmongManyLogsArePeers(t *testing.T) {
	lines := logtest.ConnectedPair()
	for i := range 30 {
		lines = append(lines, fmt.Sprintf("router-starting@router%d 0s", i))
	}
	var got []string
	for _, n := range logtest.Build(lines...).Node("ctrl1").Witnesses {
		got = append(got, n.Name)
	}
	if want := []string{"ctrl2"}; !slices.Equal(got, want) {
		t.Errorf("ctrl1 is compared with %v, want %v", got, want)
	}
}
