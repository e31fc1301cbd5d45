package diagnosis

import (
	"slices"
	"strings"
	"time"
)

// A Listing is a list of containers or pods in a terminal session.
type Listing struct {
	Installation string // the type whose programs it lists, such as docker
	Namespace    string // the one that its command asked for, or ""
	// IsElsewhere is set if its command asked for a namespace whose name does not suggest OpenZiti.
	IsElsewhere bool
	HasPods     bool   // rather than containers
	IsPartial   bool   // its command asked for only some programs
	MayBeEmpty  bool   // its command removed rows, such as the healthy ones
	Place       string // tells apart the hosts and Kubernetes contexts of one session
	HasUnread   bool   // some of its lines are in an unknown form
	Rows        []ListedProgram
}

// A ListedProgram is one container or pod in a Listing.
type ListedProgram struct {
	Line        int
	Name        string
	Namespace   string // of a pod, if known
	ContainerID string // as far as the row shows it
	State       string // as printed, such as "0/1 Pending"
	Kinds       []Kind // of the programs that it may run
	IsOpenZiti  bool
	IsUncertain bool // IsOpenZiti is a guess, as for a private image or a pod that is merely called a controller
	HasEnded    bool // it is a pod that will not run again
	IsHealthy   bool // it is known to work, or is a task that has finished

	// These are set for a container. ExitAge is its Age unless it has exited.
	Image        string // without its registry and its tag
	Age, ExitAge time.Duration
}

// IsReplaced reports whether a row is that of a container which exited before a healthy one of its image was created.
func (l *Listing) IsReplaced(row ListedProgram) bool {
	return strings.HasPrefix(row.State, "Exited") && slices.ContainsFunc(l.Rows, func(o ListedProgram) bool {
		isSameProgram := o.Image == row.Image && slices.Equal(o.Kinds, row.Kinds)
		return isSameProgram && o.IsHealthy && o.Age > 0 && o.Age <= row.ExitAge && o.Age < row.Age
	})
}

// A ListedFile is a row of a pasted "ls -l", which shows the owner and the mode of a file.
type ListedFile struct {
	Path string
	Line int
}

// An UnreadOutput is what a pasted command printed, if that is neither a log nor known to be healthy.
type UnreadOutput struct {
	Command   string // its program and subcommands, without arguments; empty for text below a log
	Line, End int    // the command line, and the last line of its output
	Lines     []int  // those that only a rule may still recognize, in order
}
