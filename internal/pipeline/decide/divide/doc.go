// Package divide draws the boundaries between incidents. A candidate holds all the lines of its rule, so without it, a
// fault and its relapse would be one incident, and so would two backends that fail at once. It divides in two ways,
// each from one list:
//
//   - In time. Before package link groups anything, a Cutter cuts each candidate into failures (failures.go).
//     Afterward, it cuts off the failed dials that outlast the cause of their group (overrun.go).
//   - By subject. Once the incidents are known, Subjects returns the parts that have their own services, routers or
//     members (subjects.go), with the lines of each (lines.go). Package decide then judges and links those again.
//
// The model supplies the boundaries: package dial those of services, and package cluster those of members.
package divide
