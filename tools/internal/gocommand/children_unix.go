//go:build unix

package gocommand

import (
	"os/exec"
	"syscall"
)

// killChildrenOnCancel makes a cancelled context kill the processes that the command has started, too. The go command doesn't pass
// signals on to its compilers.
func killChildrenOnCancel(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
