//go:build !unix

package collect

import "os/exec"

// killWithChildren leaves the default in place: cancellation kills only the command itself.
func killWithChildren(*exec.Cmd) {}
