//go:build !linux

package driver

import (
	"os"
	"os/exec"
)

func group(*exec.Cmd) {}

func endGroup(p *os.Process) { _ = p.Kill() } // It may have ended by itself.
