package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A match in the kernel's log sends the reader to fsck or to new hardware, so a healthy boot must have none.
func TestPackCommands_KernelSearchesIgnoreHealthyBoot(t *testing.T) {
	t.Parallel()
	healthy := []string{
		"Command line: root=/dev/nvme0n1p1 nvme_core.io_timeout=4294967295 hung_task_timeout_secs=120",
		"clocksource: Switched to clocksource kvm-clock",
		"rcu: RCU CPU stall warnings timeout set to 100 (rcu_cpu_stall_timeout).",
		"systemd[1]: Starting Remount Root and Kernel File Systems...",
		"systemd[1]: Installed transient /etc/machine-id file.",
		"systemd[1]: Listening on Userspace Out-Of-Memory (OOM) Killer Socket.",
		"EXT4-fs (sda1): re-mounted. Opts: errors=remount-ro",
		"OOM killer enabled.",
	}
	failing := []string{
		"EXT4-fs (sdb1): Remounting filesystem read-only",
		"Memory cgroup out of memory: Killed process 711 (ziti)",
	}
	readsKernelLog := regexp.MustCompile(`dmesg|journalctl (?:-k|_TRANSPORT=kernel)`)
	patternOf := regexp.MustCompile(`(?:grep(?: -iE?)?(?: -e)?|\s-e) ('[^']+'|"[^"]+"|\w+)`)

	searches := 0
	for _, c := range plainCommands(t) {
		at := readsKernelLog.FindStringIndex(c.command)
		if at == nil {
			continue
		}

		var patterns []string
		for _, m := range patternOf.FindAllStringSubmatch(c.command[at[1]:], -1) {
			patterns = append(patterns, strings.ReplaceAll(strings.Trim(m[1], `'"`), `\|`, "|"))
		}
		if len(patterns) == 0 {
			continue
		}

		searches++
		search := regexp.MustCompile("(?i)" + strings.Join(patterns, "|"))
		if i := slices.IndexFunc(healthy, search.MatchString); i >= 0 {
			t.Errorf("%s\nmatches %s", c.command, healthy[i])
		}
		if !slices.ContainsFunc(failing, search.MatchString) {
			t.Errorf("%s\nfinds neither a disk error nor an OOM kill", c.command)
		}
	}
	if searches < 5 {
		t.Errorf("only %d searches", searches)
	}
}
