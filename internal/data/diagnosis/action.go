package diagnosis

import "slices"

// An Action is something that the command of a step does. Plans are decided from actions, and never from the words of a
// step. Several actions combine with |.
type Action uint32

// The actions.
const (
	StartProcess       Action = 1 << iota // starts a stopped process
	RestartProcess                        // starts a process, after stopping it if it runs
	StopProcess                           // stops a process
	AddMember                             // adds a controller to a cluster
	RemoveMember                          // removes a controller from a cluster
	TransferLeader                        // makes another controller the leader
	CallAgent                             // talks to the agent of a running process
	Connect                               // needs the port of a running controller or router
	AnalyzeLogs                           // runs zlog on the full logs that the reader has gathered
	ShowPlan                              // runs zlog again, for the commands that this answer lacks
	CompareLogs                           // runs zlog with --after
	DisableProcess                        // keeps a process from starting again
	ResetData                             // moves a controller's data aside
	RestoreData                           // replaces a controller's data with a backup
	RecoverCluster                        // makes a controller the only member, without quorum
	ReplaceCertificate                    // replaces a controller's certificate
	ReplaceCA                             // replaces a controller's CA
	ReenrollRouter                        // invalidates a router's certificate
)

// Calls reports whether the command of the step performs any of some actions.
func (s Step) Calls(actions Action) bool { return s.Actions&actions != 0 }

// Safety relates a step to the hazards of its plan, which are the actions that are hard to undo.
type Safety struct {
	Hazard        Action // the one that it performs, if any
	Guards        Action // those for which it checks the live system
	Guarded       Action // those for which an earlier step has done so; set for a hazard or a reference
	StandardGuard Action // the one whose standard guard it belongs to, if any
}

// IsGuard reports whether the step checks the live system before a hazard.
func (s Safety) IsGuard() bool { return s.Guards|s.StandardGuard != 0 }

// WithoutGuards returns the steps that count toward the length of a procedure.
func WithoutGuards(steps []Step) []Step { return slices.DeleteFunc(slices.Clone(steps), Step.IsGuard) }

// A Shell is the kind of shell for which a command is written.
type Shell int

// The shells.
const (
	POSIXShell Shell = iota
	PowerShell
)
