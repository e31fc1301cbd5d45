package nodes_test

import (
	"fmt"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

func TestGroup_SecondProcessMayAwaitDatabaseLock(t *testing.T) {
	minute := func(n float64) diagnosis.Time { return diagnosis.Time{Time: logtest.Minute(n)} }
	for _, c := range []struct {
		name  string
		start float64
		want  int
	}{
		{"a supervisor restarts it within seconds", 1.2, 1},
		{"a start long after the other log's last line may find the database locked", 30, 2},
	} {
		b := logtest.NewCollector()
		logtest.Add(b.Add, "started@service 0 id=ctrl1", "storage-opened@service 1s", "became-leader@service 1",
			fmt.Sprintf("started@shell %g id=ctrl1", c.start))
		b.AddSource(diagnosis.Source{Name: "service.log", First: minute(0), Last: minute(1)})
		b.AddSource(diagnosis.Source{Name: "shell.log", First: minute(c.start), Last: minute(c.start)})
		if got := len(history.Build(b).Nodes); got != c.want {
			t.Errorf("%s: got %d nodes, want %d", c.name, got, c.want)
		}
	}
}
