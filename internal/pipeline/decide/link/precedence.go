package link

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// precedence orders failures by their fitness as a cause. The first difference in these keys decides.
func precedence(a, b *finding.Failure) int {
	key := func(f *finding.Failure) []int {
		c := f.Of
		return []int{
			layerRank(f),
			generic.Btoi(c.Unconfirmed && c.Symptom),
			generic.Btoi(!f.Own), // a node's error about itself
			-c.Severity.Rank() * generic.Btoi(f.Layer.Depth() <= rules.RaftLayer.Depth() || c.Unconfirmed),
			generic.Btoi(!givesReasonForRejection(f)),
			-breadth(f),
			generic.Btoi(!namesTargetAndError(f)),
		}
	}
	return cmp.Or(slices.Compare(key(a), key(b)), event.ByTime(a.Lines[0], b.Lines[0]), cmp.Compare(a.Of.ID, b.Of.ID))
}

// breadth ranks a failure by how much it rests on. A rule has combined several lines, but one that infers a lost
// control channel from dials says less than the channels of several routers do themselves.
func breadth(f *finding.Failure) int {
	isControl := f.Layer == rules.ControlLayer
	switch {
	case f.Of.Kind == finding.Rule && isControl && f.OnDemand:
		return 1
	case f.Of.Kind == finding.Rule:
		return 3
	case isControl && max(len(f.Observers.OfKind(inventory.Router)), len(f.Targets.OfKind(inventory.Router))) > 1:
		return 2
	}
	return 0
}

// namesTargetAndError reports whether f says both what fails and how. That a dial timed out says neither, because any
// node on its path may be the one that did not answer.
func namesTargetAndError(f *finding.Failure) bool {
	isDialTimeout := f.Layer == rules.DialLayer && f.Class == rules.Silence
	return len(f.Targets) > 0 && f.Class != "" && !isDialTimeout
}

// layerRank places a failure among the layers, which have the even numbers.
func layerRank(f *finding.Failure) int {
	switch c := f.Of; {
	case c.IsConclusiveBug():
		return -1
	case fromHistory(f) && f.Class != rules.Resource: // it yields only to the host
		return min(2*f.Layer.Depth(), 1)
	case c.Unconfirmed && !f.Own && f.Class.Layer() == "": // it may be a passing disruption
		return 2 * rules.DialLayer.Depth()
	}
	return 2 * f.Layer.Depth()
}

// givesReasonForRejection reports whether a controller says why it rejects the requests that a client fails to make.
func givesReasonForRejection(f *finding.Failure) bool {
	givesReason := f.Of.Kind == finding.Signature && len(f.Of.Explains) > 0
	return f.Layer == rules.APILayer && givesReason && seenOnlyByControllers(f)
}

// seenOnlyByControllers reports whether every observer of f is a controller.
func seenOnlyByControllers(f *finding.Failure) bool {
	return len(f.Observers.OfKind(inventory.Controller)) == len(f.Observers)
}

// saysWhy reports whether f gives the reason for a symptom of the same node, although it is at a later layer or at
// none.
func saysWhy(f, symptom *finding.Failure) bool {
	c := f.Of
	if !isSymptomOf(c, symptom.Of) || f.OnDemand {
		return false
	}
	accompanies := f.Observers.Meets(symptom.Observers) && f.Start.Sub(symptom.Start) <= event.Nearby
	return accompanies && (symptom.Class == "" || c.Scope.Rules.LayerOf(c.Signature) == "")
}

// originOf follows the relations that explain a failure to the first of their causes among some failures. A resource
// error is a cause whatever else was concluded.
func originOf(f *finding.Failure, among []*finding.Failure) *finding.Failure {
	for range among {
		i := slices.IndexFunc(among, func(c *finding.Failure) bool { return c.Of == f.Of.Origin })
		if i < 0 || f.Class == rules.Resource && among[i].Class != rules.Resource {
			break
		}
		f = among[i]
	}
	return f
}

// fromHistory reports whether a failure is a conclusion from the history of the cluster, which has weighed the lines of
// all controllers already.
func fromHistory(f *finding.Failure) bool {
	return isClusterRule(f.Of) || f.Of.Kind == finding.Rule && f.Layer == rules.TrustLayer
}

func isClusterRule(c *finding.Linked) bool {
	return c.Kind == finding.Rule && c.Rule.Program != "any"
}
