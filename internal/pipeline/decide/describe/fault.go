package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// describeFault describes the fault that was inferred for an incident, and reports whether there is one. Its text
// replaces that of the lead, which is about one of the connections.
func describeFault(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) bool {
	headline, value := faultHeadline(c)
	if headline == "" {
		return false
	}

	fault := c.Incident.Fault
	text := c.Scope.Rules.FaultText(fault.ID)
	summary := cmp.Or(pick(c, "", text.ResolvedSummary), text.Summary)
	steps := text.Steps.Get()
	d.Headline = headline
	d.HeadlineLacksStatus = false
	d.HeadlineHasTime = slices.Contains(fill.Names(text.Headline), "time")

	if fault.Reason != nil && summary == "" {
		summary = narratorOf(c).Tell(fault.Reason.Meaning.Get(), fault.Reason.ResolvedMeaning)
		steps = fault.Reason.Steps.Get()
		if c.Kind == finding.Signature {
			summary = d.Summary
		}
	}

	if d.Dial != nil && fault.Reason != nil && fault.Reason.Owner == "self" {
		d.Dial = failingAt(d.Dial, fault.Place.Names())
	}
	if summary != d.Summary {
		d.Summary = upperKind(fill.Prose(agree(summary, faultLists(c)), value))
		d.Quotation = ""
		d.Aside = ""
	}

	installation := commonInstallation(nodes, fault.Place.Names()...)
	at := rules.LineContext{
		Inferred: inferredValues(c), Lists: faultLists(c), Installation: installation, Shows: sharedCauses(c),
		Names: c.KnownAs,
	}
	if len(fault.Edges) > 0 {
		at.Text = edgeToPort(fault.Edges, value("port")).Line.Text
	} else if c.Signature != nil { // the fault is in the node itself, such as a full disk
		at.Text = c.LastLine().Text
		at.Kind = c.Scope.Node(c.LastLine().Node).Kind
	}

	atPlace := at
	atPlace.Shows = func(id rules.SharedCause, _ []string) logic.Truth { return at.Shows(id, fault.Place.Names()) }
	listCauses(d, c.Scope.Rules.OpenCauses(text.Causes.Get(), value, atPlace))
	// A doubt about the lines also applies to what follows from them, unless that has lines of its own.
	if d.Confidence != diagnosis.Possible || fault.Limits != nil {
		d.Confidence = cmp.Or(text.Confidence, diagnosis.Likely)
	}

	advice.Fault = &finding.Procedure{Steps: steps, Value: value, At: at}
	deferToError(d, advice.Fault, c, text)

	d.Defect = nil
	d.References = slices.DeleteFunc(slices.Clone(d.References), func(url string) bool {
		return slices.ContainsFunc(c.Bugs.Possible, func(sig *rules.Signature) bool { return sig.Bug.URL() == url })
	})
	d.Fault = text.Label()
	return true
}

// deferToError replaces the causes and the steps of a fault by those of its prevailing error, if that names a cause.
func deferToError(d *diagnosis.Diagnosis, p *finding.Procedure, c *finding.Linked, text *rules.FaultText) {
	fault := c.Incident.Fault
	value := p.Value
	mainError := value("error")
	edges := generic.Filter(fault.Edges, func(e finding.Edge) bool {
		return e.Reason != nil && e.Reason.Summary == mainError && slices.Contains(text.DefersTo, e.Reason.ID)
	})
	if len(edges) == 0 {
		return
	}

	host, port := failingAddress(c.Scope.Rules, edges)
	edge := edgeToPort(edges, port)
	ofEdge := map[string]string{".host": host, ".name": host, ".port": port}

	// The steps of an error are written from the side of the node that logs it.
	sides := map[string]string{".peer": "others", ".host": "host", ".name": "host", ".port": "port"}
	if slices.Contains(fault.Place.Sorted(), edge.Target) {
		sides[".at"] = "others"
		sides[".peer"] = "place"
		sides[".peer-unit"] = "unit"
		sides[".faulty-peer"] = "place"
	} else {
		sides[".at"] = "place"
		sides[".unit"] = "unit"
	}

	// One node is enough to verify a certificate.
	isByPeer := sides[".at"] == "others" && slices.Contains(fault.Others.Names(), edge.Line.Node)
	if isByPeer && edge.Class == rules.Trust {
		ofEdge[".at"] = edge.Line.Node
		delete(sides, ".at")
	}

	p.Steps = edge.Reason.Steps.Get()
	p.At.Text = edge.Line.Text
	p.Value = func(name string) string { return cmp.Or(ofEdge[name], value(sides[name])) }
	p.At.Lists = func(name string) []string { return faultLists(c)(sides[name]) }

	meaning := c.Scope.Rules.Describe(nil, edge.Reason, p.At, p.Value)
	listCauses(d, meaning.Causes)
	if !d.Past() && edge.Class != rules.Trust { // the headline says what is wrong with a certificate
		d.Summary = textutil.AppendSentence(d.Summary, meaning.Summary)
	}
}

// edgeToPort returns the first of some connections to a port, or else the first of all. Its line selects the protocol
// with which a step tests that port.
func edgeToPort(edges []finding.Edge, port string) finding.Edge {
	return edges[max(0, slices.IndexFunc(edges, func(e finding.Edge) bool { return port != "" && e.Port == port }))]
}

// advertiser returns the router at fault, if only the connections to its listeners fail.
func (c faultContext) advertiser() string {
	isToOther := func(e finding.Edge) bool { return e.HasError() && !e.IsToRouter() }
	if len(c.fault.Edges) == 0 || slices.ContainsFunc(c.fault.Edges, isToOther) {
		return ""
	}
	if len(c.fault.Place) != len(c.fault.Place.OfKind(inventory.Router)) {
		return ""
	}
	return c.place()
}

// linkAdvertiser returns the advertiser if no client fails to reach it.
func (c faultContext) linkAdvertiser() string {
	if slices.ContainsFunc(c.fault.Edges, func(e finding.Edge) bool { return e.Layer == diagnosis.EdgeLayer }) {
		return ""
	}
	return c.advertiser()
}

// listCauses leaves the cause of d open between some possible causes.
func listCauses(d *diagnosis.Diagnosis, causes []rules.Cause) {
	d.Cause, d.Alternatives = rules.SplitCauses(&rules.Meaning{Causes: causes})
}

// titleByFault gives d the title of the fault that its headline describes, if any. Occurrences that may have another
// cause keep the title of the rule.
func titleByFault(d *diagnosis.Diagnosis, set *rules.Set) {
	text := set.FaultText(d.Fault)
	if text == nil {
		return
	}

	if d.PlacesDiffer {
		for i := range d.Occurrences {
			d.Occurrences[i].Title = cmp.Or(d.Occurrences[i].Title, d.Title)
		}
	}
	d.Title = cmp.Or(text.Title, d.Headline)
}

// faultHeadline returns the headline of the fault behind the incident of c, or "" if there is none, and the values for
// the rest of its text.
func faultHeadline(c *finding.Linked) (string, fill.ValueFunc) {
	fault := c.Incident.Fault
	if fault == nil || len(fault.Place) == 0 || c.Scope.Rules.FaultText(fault.ID) == nil {
		return "", nil
	}

	text := c.Scope.Rules.FaultText(fault.ID)
	value := fill.FirstKnown(faultValues(c), incidentValues(c))
	return fillComplete(pick(c, text.Headline, text.ResolvedHeadline), value, faultLists(c)), value
}

// isPlaceUnnamed reports whether the fault of c is on the node of the only log, whose name is that of a file.
func isPlaceUnnamed(c *finding.Linked) bool {
	reason := c.Incident.Fault.Reason
	return diagnosis.OnlyNameless(c.Scope.Nodes) != "" && (reason == nil || reason.Owner == "self")
}

// failingAt returns some dials with their path ending at the first of the nodes that are at fault. A host that has run
// out of descriptors reports that it cannot reach its server, although the server is fine.
func failingAt(dials *diagnosis.DialIncident, place []string) *diagnosis.DialIncident {
	i := slices.IndexFunc(dials.Path, func(hop diagnosis.Hop) bool { return slices.Contains(place, hop.Node) })
	if i < 0 {
		return dials
	}

	cut := *dials
	cut.Path = slices.Clone(dials.Path[:i+1])
	cut.Path[i].State = diagnosis.StepFailed
	return &cut
}

// failingAddress returns the address that most of some failing connections have. It may have changed as they began.
func failingAddress(set *rules.Set, edges []finding.Edge) (host, port string) {
	const maxRead = 100
	counts := map[[2]string]int{}
	for i := 0; i < len(edges); i += 1 + len(edges)/maxRead {
		e := edges[i]
		if e.Port == "" && e.HasError() {
			e.Host, e.Port = set.AddressIn(e.Line.Text)
		}
		if e.Host == "" && e.Class == rules.DNS {
			e.Host = strings.TrimSuffix(set.ValueIn("name", e.Line.Text), ".")
		}

		address := [2]string{e.Host, e.Port}
		counts[address] += e.Line.Count
		if e.Host != "" && (host == "" || counts[address] > 2*counts[[2]string{host, port}]) {
			host, port = e.Host, e.Port
		}
	}
	return host, port
}
