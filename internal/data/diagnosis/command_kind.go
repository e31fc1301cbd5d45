package diagnosis

import "slices"

// A CommandKind is something that the command of a step does. Plans are decided from command kinds, and never from the
// words of a step. Several kinds combine with |.
type CommandKind uint32

// The kinds of command.
const (
	StartProcess       CommandKind = 1 << iota // starts a stopped process
	RestartProcess                             // starts a process, after stopping it if it runs
	StopProcess                                // stops a process
	AddMember                                  // adds a controller to a cluster
	RemoveMember                               // removes a controller from a cluster
	TransferLeader                             // makes another controller the leader
	CallAgent                                  // talks to the agent of a running process
	Connect                                    // needs the port of a running controller or router
	AnalyzeLogs                                // runs zlog on the full logs that the reader has gathered
	ShowPlan                                   // runs zlog again, for the commands that this answer lacks
	CompareLogs                                // runs zlog with --after
	DisableProcess                             // keeps a process from starting again
	ResetData                                  // moves a controller's data aside
	RestoreData                                // replaces a controller's data with a backup
	RecoverCluster                             // makes a controller the only member, without quorum
	ReplaceCertificate                         // replaces a controller's certificate
	ReplaceCA                                  // replaces a controller's CA
	ReenrollRouter                             // invalidates a router's certificate
	Delete                                     // deletes files, entities, containers or volumes
)

// Calls reports whether the command of the step is of any of kinds.
func (s Step) Calls(kinds CommandKind) bool { return s.Does&kinds != 0 }

// Safety relates a step to the hazards of its plan, which are the commands that are hard to undo.
type Safety struct {
	Hazard        CommandKind // the one that it performs, if any
	Guards        CommandKind // those for which it checks the live system
	Guarded       CommandKind // those for which an earlier step has done so; set for a hazard or a reference
	StandardGuard CommandKind // the one whose standard guard it belongs to, if any
	WarnsOfQuorum bool        // its warning says what a stop means for a cluster
}

// IsUnguardedStop reports whether the step stops a controller, and no earlier step has checked that it may.
func (s Safety) IsUnguardedStop() bool { return s.Hazard&^s.Guarded == StopProcess }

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
