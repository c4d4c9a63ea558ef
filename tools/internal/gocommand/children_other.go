//go:build !unix

package gocommand

import "os/exec"

// endWithChildren does nothing: Windows sends Ctrl-C to every process of the console.
func endWithChildren(*exec.Cmd) {}
