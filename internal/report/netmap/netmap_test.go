package netmap

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// randomMap returns a map of n elements in any role and state, with up to three connections each.
func randomMap(seed uint64, n int) *diagnosis.IncidentMap {
	random := rand.New(rand.NewPCG(seed, 0))
	states := []diagnosis.MapState{diagnosis.MapFailed, diagnosis.MapAffected, diagnosis.MapRelated}
	m := &diagnosis.IncidentMap{Others: []diagnosis.MapGroup{{Role: diagnosis.MapRouter, Count: 1200}}}
	for i := range n {
		m.Elements = append(m.Elements, diagnosis.MapElement{
			Name: fmt.Sprintf("%s-%d", strings.Repeat("site", 1+random.IntN(9)), i), Logged: random.IntN(4) > 0,
			Role: diagnosis.MapRoles[random.IntN(len(diagnosis.MapRoles))], State: states[random.IntN(len(states))],
		})
	}
	for range random.IntN(3 * n) {
		m.Connections = append(m.Connections, diagnosis.MapConnection{
			From: random.IntN(n), To: random.IntN(n), Kind: diagnosis.LinkConnection, State: states[2*random.IntN(2)],
		})
	}
	return m
}

// checkDrawing fails if a box or a label leaves the drawing, or covers another of its kind.
func checkDrawing(t *testing.T, d *mapDrawing) {
	t.Helper()
	var boxes, tags []rect
	for _, b := range d.Boxes {
		boxes = append(boxes, b.rect)
	}
	for _, tag := range d.Tags {
		tags = append(tags, tag.rect)
	}
	for _, all := range [][]rect{boxes, tags} {
		for i, r := range all {
			if r.X < 0 || r.Y < 0 || r.X+r.W > d.W || r.Y+r.H > d.H || slices.ContainsFunc(all[:i], r.overlaps) {
				t.Errorf("%s map of %v by %v: %v is outside it or covers something", d.Name, d.W, d.H, r)
			}
		}
	}
}

func TestMap_NothingOverlaps(t *testing.T) {
	for seed := range uint64(300) {
		g := groupMap(randomMap(seed, 2+int(seed%14)), nil)
		for _, d := range []mapDrawing{layoutWideMap(g), layoutNarrowMap(g)} {
			if checkDrawing(t, &d); len(d.Lines) != len(g.edges) {
				t.Errorf("seed %d: %d lines for %d edges", seed, len(d.Lines), len(g.edges))
			}
		}
		if !reflect.DeepEqual(layoutWideMap(g), layoutWideMap(g)) {
			t.Errorf("seed %d: two layouts differ", seed)
		}
	}
}

// largeMap has a controller that 140 clients and 59 routers cannot reach.
func largeMap() *diagnosis.IncidentMap {
	m := &diagnosis.IncidentMap{
		Elements: []diagnosis.MapElement{{Name: "ctrl1", Role: diagnosis.MapController, State: diagnosis.MapFailed}},
		Others:   []diagnosis.MapGroup{{Role: diagnosis.MapClient, Count: 1500}},
	}
	for i := 1; i < 200; i++ {
		role, kind := diagnosis.MapClient, diagnosis.APIConnection
		if i > 140 {
			role, kind = diagnosis.MapRouter, diagnosis.ControlConnection
		}
		m.Elements = append(m.Elements,
			diagnosis.MapElement{Name: fmt.Sprint(role, i), Role: role, State: diagnosis.MapAffected, Logged: true})
		m.Connections = append(m.Connections,
			diagnosis.MapConnection{From: i, Kind: kind, State: diagnosis.MapFailed, Error: "connection refused"})
	}
	return m
}

func TestMap_GroupsLargeNetwork(t *testing.T) {
	p := Draw(largeMap(), nil, false)
	for _, d := range p.Drawings {
		var texts []string
		for _, b := range d.Boxes {
			for _, text := range b.Texts {
				texts = append(texts, text.Text)
			}
		}
		const want = "140 clients|client1|client2|client3|and 137 more|1,500 other clients|" +
			"59 routers|router141|router142|router143|and 56 more|controller|ctrl1|no log"
		if got := strings.Join(texts, "|"); got != want || len(d.Lines) != 2 || d.H > 500 {
			t.Errorf("%s map, %v high, with %d lines:\n got %s\nwant %s", d.Name, d.H, len(d.Lines), got, want)
		}
		checkDrawing(t, &d)
	}
	if n := len(p.Sentences); n != 6 || !strings.HasSuffix(p.Sentences[4], "and 128 more to ctrl1: failed (connection refused).") {
		t.Errorf("the text is:\n%s", strings.Join(p.Sentences, "\n"))
	}
}

func TestMap_ConnectedControllersKeepTheirBoxes(t *testing.T) {
	controller := diagnosis.MapElement{Role: diagnosis.MapController, State: diagnosis.MapFailed, Logged: true}
	g := groupMap(&diagnosis.IncidentMap{
		Elements:    []diagnosis.MapElement{controller, controller},
		Connections: []diagnosis.MapConnection{{From: 0, To: 1, Kind: diagnosis.RaftConnection}},
	}, nil)
	if len(g.boxes) != 2 || len(g.edges) != 1 {
		t.Errorf("%d boxes and %d edges, want 2 and 1", len(g.boxes), len(g.edges))
	}
}

func TestMap_LongNameBreaksAtSeparator(t *testing.T) {
	const width = 2*boxPadding + 20.5*nameCharWidth
	for name, want := range map[string]string{
		"db.internal:5432":                    "db.internal:5432",
		"payrolls.internal:8080":              "payrolls.internal:|8080",
		"tcp://192.168.100.200":               "tcp://192.168.100.|200",
		"a.verylongnamewithoutanyseparatorin": "a.verylongnamewithou|tanyseparatorin",
	} {
		var lines []string
		for _, text := range newMapBox(&mapGroup{names: []string{name}}, width).Texts[1:] {
			lines = append(lines, text.Text)
		}
		if got := strings.Join(lines, "|"); got != want {
			t.Errorf("%s is drawn as %q, want %q", name, got, want)
		}
	}
}

func TestMap_FailingHostHasItsOwnBox(t *testing.T) {
	g := groupMap(&diagnosis.IncidentMap{
		Elements: []diagnosis.MapElement{
			{Name: "gw1", Role: diagnosis.MapHost, State: diagnosis.MapRelated, Logged: true},
			{Name: "gw2", Role: diagnosis.MapHost, State: diagnosis.MapRelated, Logged: true},
			{Name: "db:5432", Role: diagnosis.MapBackend, State: diagnosis.MapRelated},
		},
		Connections: []diagnosis.MapConnection{
			{From: 1, To: 2, Kind: diagnosis.BackendConnection, State: diagnosis.MapFailed},
		},
	}, nil)
	if len(g.boxes) != 3 {
		t.Errorf("%d boxes, want one for each host and one for the server", len(g.boxes))
	}
}
