// Package judge is the second stage of a decision. It decides which lines of each candidate are a problem, and sets the
// severity and the confidence that follow from them. Package health decides what is an outage and when it ended; judge
// gives it the failed attempts and the successes that the rules describe. docs/design/outages.md
// states those rules.
//
// Run judges the candidates of one cluster in this order:
//
//  1. Diagnosis rules (rule.go). Each line counts for one candidate, so the lines that a rule accounts for are not
//     judged again (attribution.go).
//  2. Signatures (signature.go). A line is harmless in its context (harmless.go), is a problem on its own, or is a
//     failed attempt that may be part of an outage (retry.go).
//  3. Messages that no rule matches (unknown.go), and doubts (input.go).
//
// Besides the terms of package health, it uses these:
//
//   - A candidate is a diagnosis rule that holds, a signature with its lines, or a message that no rule matches. It
//     stands if some of it is a problem or a planned event, and is dismissed otherwise.
//   - A solution is one set of lines that satisfies a diagnosis rule.
//   - A layer is the level at which an operation fails, from the host up to the dial. Each layer needs the earlier
//     layers, and its depth is its position in that order.
//   - A transient finding is a planned or brief event, such as a restart or a failover.
//   - A finding is provisional if it is a problem only because the log ends before it could show otherwise.
//   - An excerpt is a fragment of a log, such as the output of grep. A doubt is a warning or an error in an excerpt
//     that only the full log could show to be harmless.
package judge
