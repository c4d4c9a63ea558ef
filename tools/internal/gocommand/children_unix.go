//go:build unix

package gocommand

import (
	"os/exec"
	"syscall"
)

// endWithChildren makes a cancelled context kill the processes that the command has started, too. The go command doesn't pass
// signals on to its compilers.
func endWithChildren(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
