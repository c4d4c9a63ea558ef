package driver

import (
	"os"
	"os/exec"
	"syscall"
)

// setProcessGroup starts the command in its own process group, and makes it die when the test is killed.
func setProcessGroup(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

func killProcessGroup(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) } // It may have ended by itself.
