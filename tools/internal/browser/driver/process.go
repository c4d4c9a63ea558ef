package driver

import "os/exec"

// process is a program, together with all programs that it starts.
type process struct{ command *exec.Cmd }

func startProcess(command *exec.Cmd) (*process, error) {
	group(command)
	if err := command.Start(); err != nil {
		return nil, err
	}
	return &process{command}, nil
}

// stop ends the program and everything that it has started.
func (p *process) stop() {
	endGroup(p.command.Process)
	_ = p.command.Wait() // It was killed, so this always returns an error.
}
