//go:build !unix

package follow

import "os/exec"

func useProcessGroup(*exec.Cmd) {}
