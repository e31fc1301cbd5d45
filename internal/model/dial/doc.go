// Package dial correlates what the nodes of a network log about a dial: the client, the initiating router, the
// controllers, the terminating router and the hosting tunneler. It reports the step at which dials fail, the lines that
// show it, and the logs that would narrow it down.
//
// The package contains none of OpenZiti's log messages. The effect of a match marks its line as being about a dial, and
// its captures say how far the dial got; see pack/dial.
//
// Package history builds a Network in three steps, between which it completes the nodes:
//
//   - Read reads the lines of each node (read.go). Their Traffic lets package clock align the logs.
//   - Correlate finds the service and the client of each line (correlate.go). The Identifiers then let package nodes
//     identify the routers.
//   - New decides how each dial ended (outcome.go), and divides the dials of each service into periods (period.go).
//
// The name, the router ID, the clock and the rotated files of a log are always those of its node. AnalyzeService finds
// the failing step (dial.go) and follows it back to its origin (origin.go), and Conclude passes the result to the
// rules. Once those have been applied, StateOf says how a service is at the end of the logs (state.go). Every view of
// the dials shows that state.
//
// The package uses these terms:
//
//   - A dial is one attempt of a client to connect to a service. It passes through the Steps in order.
//   - An observation is what one log says about one dial. Several logs can each have an observation of the same dial.
//   - An arrival is a hosting tunneler's line about an incoming dial. The client's socket joins it with the host's
//     later error (arrival.go) and with an abort, the line in which the client gives up (abort.go).
//   - A reason is the pack's word for why a step failed, such as "nobody-hosts" for a service without terminators.
//   - Old observations of one kind are folded into a run, which keeps only the time of each dial.
//   - An observation is superseded if another shows that the dial ended differently, as when a retry succeeds.
//   - An outcomeLog holds the other observations of a service in order of time.
//     Its periods and all tallies come from it.
//   - A route is the dials to one service, from one client or from all.
//   - The common clock is the time to which all logs are converted. A log without dates is unplaced if package clock
//     could not put it on that clock. Its times can then be compared only with each other.
//
// It owns these facts:
//
//   - When a service worked or failed, and how many dials did: Network.Periods, Tally and RecoveryOf (period.go).
//   - Whether a dial proves a recovery: Network.ProofOf (redial.go).
//   - Whether backend resets are ordinary: Network.ResetShareOf (reset_share.go, reset_delay.go).
//   - Whether a service has a terminator: LackOfTerminator and LastRemoval (hosting.go).
//   - Whether a failed login got no response: the capture unanswered (unanswered_login.go).
//   - What the logs show of each service, for views: Record (record.go), Turns (turns.go) and Compare (comparison.go).
//   - Where one fault of a service ends and the next begins: Conclusions.SeparateOutages (phase.go).
package dial
