package diagnosis

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// ContainerState is what Kubernetes reports about one container of a pod. Any part may be unknown.
type ContainerState struct {
	Name         string
	First, Last  int // its lines in a pod's description
	PodStarted   time.Time
	RunningSince time.Time // zero unless it is running
	IsTerminated bool      // it is neither running nor waiting to restart
	Exit         ContainerExit
	Earlier      ContainerExit // the exit before that, which only a terminated container has
	Restarts     int
	MemoryLimit  string // such as 320Mi
}

// A ContainerExit is the end of one run of a container.
type ContainerExit struct {
	Line              int // the first of those that describe it, or 0
	Code              int
	Started, Finished time.Time
}

// The kubelet stops backing off once a container has run for backOffReset (pkg/kubelet/kubelet.go).
const (
	backOffReset    = 10 * time.Minute
	minLoopRestarts = 3
)

// AlwaysStable is the run that ends any loop. Another crash may well follow, but it is no current outage.
const AlwaysStable = 7 * 24 * time.Hour

// HasStayedUp reports whether a run ends the failures of a process. longest is the longest run of the loop before it,
// or 0. This is the only such test.
func HasStayedUp(run, longest time.Duration) bool {
	return run >= min(AlwaysStable, max(backOffReset, 2*longest))
}

// maxLoopRun is the longest run after which an exit continues a series, whenever the earlier restarts were.
const maxLoopRun = 24 * time.Hour

// IsLoopingAt reports whether a running container is, at a time, only between two of a series of exits. The count of
// restarts has no age, so the last run must be short or typical.
func (c *ContainerState) IsLoopingAt(now time.Time) bool {
	lastRun := c.Exit.Finished.Sub(c.Exit.Started)
	lacksCount := c.Restarts == 0 && !c.Exit.Started.IsZero() // a filter has cut it from the description
	isFrequent := c.Restarts >= minLoopRestarts && (lastRun <= maxLoopRun || c.isTypicalRun(lastRun))
	isSeries := isFrequent || lacksCount && c.WasBackedOff()
	return isSeries && !HasStayedUp(now.Sub(c.RunningSince), lastRun)
}

// isTypicalRun reports whether a run is within a factor of two of the mean of the earlier ones.
func (c *ContainerState) isTypicalRun(run time.Duration) bool {
	mean := c.Exit.Started.Sub(c.PodStarted) / time.Duration(c.Restarts-1)
	return !c.PodStarted.IsZero() && run/2 <= mean && mean/2 <= run
}

// WasBackedOff reports whether the last run was so short that, in a loop, the kubelet delayed the next with an event.
func (c *ContainerState) WasBackedOff() bool {
	return c.Exit.Finished.Sub(c.Exit.Started) < backOffReset
}

// HasSucceeded reports whether the container has finished its work, as an init container does.
func (c *ContainerState) HasSucceeded() bool {
	return c.IsTerminated && c.Exit.Code == 0 && !c.Exit.Finished.IsZero()
}

// IsFailureCode reports whether an exit code is neither a success nor the result of SIGINT or SIGTERM.
func IsFailureCode(code int) bool { return code != 0 && code != 130 && code != 143 }

// A PodEvent is a row of kubectl's table of events.
type PodEvent struct {
	Line      int
	Reason    string        // such as FailedMount
	Age       time.Duration // since it was last seen
	Container string        // the one that a BackOff event names
	IsProbe   bool          // it is a failure of a readiness or startup probe
}

// PreventsSetUp reports whether an event with this reason keeps a pod from getting its node, volumes or sandbox.
func PreventsSetUp(reason string) bool {
	return slices.Contains([]string{"FailedScheduling", "FailedAttachVolume", "FailedMount", "FailedCreatePodSandBox"},
		reason)
}

// ShowsSetUp reports whether an event with this reason comes only once a pod has all of those.
func ShowsSetUp(reason string) bool {
	return slices.Contains([]string{"Pulling", "Pulled", "Created", "Started"}, reason)
}

// ParseEventAge parses an age as kubectl prints it, such as 2m5s or 3d4h.
func ParseEventAge(text string) (time.Duration, error) {
	count, rest, hasDays := strings.Cut(text, "d")
	if !hasDays {
		return time.ParseDuration(text)
	}

	days, err := strconv.Atoi(count)
	if err != nil {
		return 0, err
	}
	return time.ParseDuration(strconv.Itoa(24*days) + "h" + rest)
}
