package driver

import (
	"os"
	"os/exec"
	"syscall"
)

// group lets endGroup find everything that the program starts, and ends the program when the test is killed.
func group(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

func endGroup(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) } // It may have ended by itself.
