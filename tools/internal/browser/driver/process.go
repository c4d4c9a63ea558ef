package driver

import "os/exec"

// process is a running program and its child processes.
type process struct{ command *exec.Cmd }

func startProcess(command *exec.Cmd) (*process, error) {
	setProcessGroup(command)
	if err := command.Start(); err != nil {
		return nil, err
	}
	return &process{command}, nil
}

// stop kills the program and its child processes.
func (p *process) stop() {
	killProcessGroup(p.command.Process)
	_ = p.command.Wait() // It was killed, so this always returns an error.
}
