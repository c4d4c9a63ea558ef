//go:build unix

package main

import (
	"os/exec"
	"syscall"
)

// detach puts cmd into its own process group. Otherwise, Ctrl-C would also close the browser that serve has started.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
