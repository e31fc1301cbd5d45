package diagnosis

import "testing"

func TestConcerns_NodeAndServiceOfOneName(t *testing.T) {
	d := Diagnosis{Place: []string{"wiki"}, Map: &IncidentMap{Elements: []MapElement{{Name: "wiki", Role: MapService, State: MapFailed}}}}
	if !d.Concerns(&Subject{Kind: ServiceKind, Name: "wiki"}) || d.Concerns(&Subject{Name: "wiki"}) {
		t.Error("want the service to be concerned, and not the node")
	}
}
