package export

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/testscope"
)

// maxLogQLBatch is below the 128 KiB that Loki's parser accepts.
const maxLogQLBatch = 100 << 10

// TestLogQLParsesWithLogcli has Loki's own parser read every exported query and alert. logcli starts slowly, so the
// queries are joined into a few long expressions.
func TestLogQLParsesWithLogcli(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	if _, err := exec.LookPath("logcli"); err != nil {
		t.Skip("NOT RUN: logcli is not on PATH")
	}
	if parseWithLogcli(t, []string{`rate({a="b"} [1m])`, `rate({a="b"} | msg=~"(" [1m])`}) == nil {
		t.Fatal("logcli accepts an invalid query")
	}

	set := builtinSet(t)
	export := func(to string) []byte {
		data, _, err := Write(set, Options{To: to, Weaken: true, Cluster: "site"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	var ruler struct {
		Groups []struct{ Rules []struct{ Expr string } }
	}
	if err := yaml.Unmarshal(export("loki-ruler"), &ruler); err != nil {
		t.Fatal(err)
	}
	var queries []string
	for _, group := range ruler.Groups {
		for _, alert := range group.Rules {
			queries = append(queries, alert.Expr)
		}
	}

	// Each alert counts the lines of a query, so parsing the alert parses the query too.
	plain := slices.DeleteFunc(strings.Split(string(export("logql")), "\n"), func(line string) bool {
		return line == "" || line[0] == '#'
	})
	if len(plain) < 1000 || len(plain) != len(queries) {
		t.Fatalf("exported %d queries and %d alerts", len(plain), len(queries))
	}
	for i, q := range plain {
		if q != queries[i] && !strings.Contains(queries[i], "count_over_time("+q+" [") {
			t.Fatalf("the query is not part of its alert:\n%s\n%s", q, queries[i])
		}
	}
	t.Logf("%d queries and their alerts", len(plain))

	for len(queries) > 0 {
		n := 1
		for size := len(queries[0]); n < len(queries) && size+len(queries[n]) < maxLogQLBatch; n++ {
			size += len(queries[n]) + len("(() or )")
		}
		if err := parseWithLogcli(t, queries[:n]); err != nil {
			i := slices.IndexFunc(queries[:n], func(q string) bool { return parseWithLogcli(t, []string{q}) != nil })
			t.Fatalf("%v\n%s", err, queries[max(i, 0)])
		}
		queries = queries[n:]
	}
}

// parseWithLogcli runs logcli fmt on the union of queries.
func parseWithLogcli(t *testing.T, queries []string) error {
	logcli := exec.CommandContext(t.Context(), "logcli", "fmt")
	logcli.Stdin = strings.NewReader(union(queries))
	var stderr strings.Builder
	logcli.Stderr = &stderr
	if err := logcli.Run(); err != nil {
		return fmt.Errorf("logcli fmt: %w: %.500s", err, &stderr)
	}
	return nil
}

// union joins metric queries into a balanced tree, which logcli formats five times as fast as a chain.
func union(queries []string) string {
	if len(queries) == 1 {
		return "(" + queries[0] + ")"
	}
	half := len(queries) / 2
	return "(" + union(queries[:half]) + " or " + union(queries[half:]) + ")"
}
