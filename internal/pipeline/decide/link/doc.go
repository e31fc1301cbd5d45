// Package link is the third stage of a decision. It finds out which findings have one cause, and where that cause is.
// Its name is the verb; a connection between two routers is called a router link here. docs/design/network.md describes
// the model.
//
// Run first applies what the rules and the lines say about pairs of candidates (relations.go). It then takes these
// steps for each cluster (incident.go):
//
//  1. Have package divide cut each candidate into failures, and find their nodes and errors (failure.go).
//  2. Group the failures into incidents (group.go, with the table in causal_pairs.go), and choose each lead
//     (precedence.go). Failed dials that outlast their cause move to another incident that was then under way
//     (reassign_dials.go).
//  3. Find the fault behind each incident (blame.go, with the table in explanations.go), and its place (place.go).
//  4. Find its impact (impact.go), its times and status (date.go), its clues (clues.go) and its map (map.go).
//
// It uses these terms:
//
//   - A failure is the outages of one candidate up to a long pause. Its observers are the nodes that logged it, and its
//     targets are the nodes, services and backends that its lines name.
//   - An edge is one line about a failing connection, from an observer to a target.
//   - A route is a connection whose attempts keep failing, and a reply is what its target logged about them.
//   - A layer is the level at which an operation fails, from the host up to the dial. Each needs the earlier layers.
//   - A class is a kind of error: resource, trust, tls, dns, refused or silence. A reason is one specific error.
//   - An incident is the failures with one cause, and a group is an incident that is still being assembled. The lead is
//     the failure closest to the cause, and the other failures are its consequences.
//   - The core of a group is the nodes and services that its earliest layers are about.
//   - A fault is the inferred cause of an incident. The place of an incident is the nodes at fault.
//   - A failure is own if a node reports it about itself, as with a crash or a full disk. It is vague if it names
//     neither an error nor a target, and on demand if it shows only when a client makes a request.
//   - A failure is displaced if its timestamps lie far outside the period that most logs cover, as with a wrong clock.
//   - A failure is from the history if a rule concluded it from the logs of all controllers, as with a lost quorum.
//
// It owns these facts:
//
//   - Whether the lines of a failure state its cause: Failure.StatesCause (stated_cause.go).
//   - The error that speaks for a failing connection, and who answered it: Fault.Edges and Incident.OwnHandshake
//     (routes.go, answerer.go).
//   - The edge address that a router advertised in its last earlier hello: Edge.Host and Edge.Port (advertised.go).
//   - Which events are signs of a cause, and whether each is related: Linked.SignedCauses (signs.go, sign_ties.go).
//   - The place of a fault: Incident.Place (place.go).
//   - What failed in an incident: Incident.AtCause and Incident.Dialed (subjects.go).
package link
