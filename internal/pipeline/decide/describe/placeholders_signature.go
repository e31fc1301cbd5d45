package describe

import (
	"cmp"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
)

// A signatureContext is a finding that rests on one signature, and the values in its lines.
type signatureContext struct {
	*finding.Linked
	captured fill.ValueFunc
}

var signaturePlaceholders = fill.Table[signatureContext]{
	Context: "A signature",
	Rows: []fill.Row[signatureContext]{
		{Name: ".unit", Says: "The systemd unit of the node that logged the line",
			Value: signatureContext.unit},
		{Name: ".peer", Says: "The peer that the node cannot reach",
			Value: func(c signatureContext) string { return peerOf(c.Linked).Name }},
		{Name: ".peers", Says: "All the controllers and routers that the node has lost or cannot reach",
			Value: func(c signatureContext) string { return listNames(incidentPeers(c.Linked).Names()) },
			List:  func(c signatureContext) []string { return incidentPeers(c.Linked).Names() }},
		{Name: ".peer-unit", Says: "That peer's systemd unit",
			Value: signatureContext.peerUnit},
		{Name: ".working-host", Says: "A host whose connections the failing backend server accepts",
			Value: func(c signatureContext) string { return hostThatSucceeds(c.Linked) }},
		{Name: ".port-holder", Says: "The service for which the node had just bound the address that is in use",
			Value: func(c signatureContext) string { return portHolder(c.Linked) }},
		{Name: "node.name", Says: "The name of the only affected node",
			Value: func(c signatureContext) string { return ownName(c.Linked) }},
		{Name: "node.routerId", Says: "The router ID of the only affected node",
			Value: func(c signatureContext) string { return statedRouterID(ownNode(c.Linked)) }},
		{Name: "node.datadir", Says: "The data directory of the only affected node",
			Value: func(c signatureContext) string { return ownDataDir(c.Linked) }},
		{Name: "node.identity", Says: "The name of the affected tunneler's identity, if it has only one",
			Value: func(c signatureContext) string { return ownIdentity(c.Linked) }},
		{Name: ".identity-file", Says: "The identity file that the line names, or else that tunneler's only one",
			Value: signatureContext.identityFile},
		{Name: "node.endpointsFile", Says: "The endpoints file that the only affected node loaded",
			Value: func(c signatureContext) string { return ownEndpointsFile(c.Linked) }},
	},
}

var cluePlaceholders = fill.Table[*finding.Linked]{
	Context: "The steps of a signature with `produces`",
	Rows: []fill.Row[*finding.Linked]{
		{Name: "subject", Says: "The one entity that the line is about",
			Value: clueSubject},
	},
}

func (c signatureContext) unit() string {
	if c.Scope.Rules.MayRelay(c.Signature) {
		return c.captured(".unit")
	}
	node := c.Scope.Node(c.LastLine().Node)
	return c.Scope.UnitOf(node.Name, node.Kind, c.Signature.Program)
}

func (c signatureContext) identityFile() string {
	return cmp.Or(c.captured.First(".identity-file,identity-file"), ownIdentityFile(c.Linked))
}

func (c signatureContext) peerUnit() string {
	peer := peerOf(c.Linked)
	return c.Scope.UnitOf(peer.Name, diagnosis.Kind(peer.Kind), "")
}

func clueSubject(c *finding.Linked) string {
	if on := c.Incident.CauseOn.Sorted(); len(on) == 1 && on[0].HasName() {
		return on[0].Name
	}
	return ""
}
