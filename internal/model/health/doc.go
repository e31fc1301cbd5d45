// Package health decides when something failed and when it recovered. docs/design/outages.md states its rules,
// and docs/design/thresholds.md has the remaining numbers.
//
// It uses these terms, from the smallest to the largest:
//
//   - An attempt is one try at an operation, such as a dial. A failed attempt can leave lines in several logs.
//   - An episode is the failed attempts of one node toward one subject, up to a success or a pause. See Track.
//   - An outage is an episode that lasts too long, or several that return too often. The table alarms decides that.
//     The type Outage holds any period of failures, whether or not it has been judged.
//   - A burst is at most two minutes of failures near an outage. The table bursts decides whether it counts.
//     One that does not is isolated. A few failed requests with no outage near them are stray.
//   - An incident is the outages, on any nodes, that have one cause. It has the worst status of its subjects, which
//     the table statuses decides, for a diagnosis and for a comparison with a saved report alike.
//
// Four more terms name the forms that its input and output take:
//
//   - A Series is the failed attempts of one operation on all nodes, and a run is a part of it without a pause.
//   - A Pool is the failed dials of one service, router or client, of which each node may have seen only a few.
//   - A Span is a period in which one connection was up or down.
//   - A Course is the times and the status that a finding reports.
//
// It owns these facts:
//
//   - When a connection was up: Node.Connections and History.RaftSpans (Replay).
//   - The status of a subject, an incident and a finding: Subject.Fate derives each, and a Course only holds it. Other
//     packages supply outages and signs: package judge those of one candidate, and package link the subjects.
package health
