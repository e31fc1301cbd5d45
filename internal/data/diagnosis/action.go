package diagnosis

// An Action is something that the command of a step does. Plans are decided from actions, and never from the words of a
// step. Several actions combine with |.
type Action uint16

// The actions.
const (
	StartProcess   Action = 1 << iota // starts a stopped process
	RestartProcess                    // starts a process, after stopping it if it runs
	StopProcess                       // stops a process
	AddMember                         // adds a controller to a cluster
	RemoveMember                      // removes a controller from a cluster
	TransferLeader                    // makes another controller the leader
	CallAgent                         // talks to the agent of a running process
	Connect                           // needs the port of a running controller or router
	AnalyzeLogs                       // runs zlog on the full logs that the reader has gathered
	ShowPlan                          // runs zlog again, for the commands that this answer lacks
	CompareLogs                       // runs zlog with --after
)

// Calls reports whether the command of the step performs any of some actions.
func (s Step) Calls(actions Action) bool { return s.Actions&actions != 0 }

// A Shell is the kind of shell for which a command is written.
type Shell int

// The shells.
const (
	POSIXShell Shell = iota
	PowerShell
)
