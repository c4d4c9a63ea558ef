//go:build etcd && linux

package etcdtest

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// member is one etcd server, which may run several times. All its runs write to one log.
type member struct {
	t       testing.TB
	name    string
	program string
	logPath string
	flags   map[string]string // without their dashes
	env     []string
	writes  *writes // those of its cluster

	peerAddress, clientAddress string

	startOffset int // where the last start begins in the log
	process     *os.Process
	exited      chan struct{} // closed when process has ended
}

// reserveAddress returns an address on 127.0.0.1 that stays the test's own until it ends, also while no member listens there.
// So a member never dials a stranger. The socket that holds it is bound but doesn't listen: Linux then refuses connections, gives
// the port to nobody who asks for a free one, and still lets etcd listen on it.
func reserveAddress(t testing.TB) string {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	require.NoError(t, err)
	t.Cleanup(func() { syscall.Close(socket) })
	require.NoError(t, syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}))
	require.NoError(t, syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1))
	bound, err := syscall.Getsockname(socket)
	require.NoError(t, err)
	return fmt.Sprintf("127.0.0.1:%d", bound.(*syscall.SockaddrInet4).Port)
}

// start starts the server, and doesn't wait for it.
func (m *member) start() {
	require.False(m.t, m.runs(), "%s already runs", m.name)
	var args []string
	for _, name := range slices.Sorted(maps.Keys(m.flags)) {
		args = append(args, "--"+name+"="+m.flags[name])
	}
	log, err := os.OpenFile(m.logPath, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	require.NoError(m.t, err)
	defer log.Close()
	m.startOffset = len(m.log())
	cmd := exec.Command(m.program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = filepath.Dir(m.logPath), log, log
	// A proxy or an ETCD_ variable of the user's must not reach the server.
	cmd.Env = append([]string{"TZ=UTC"}, m.env...)
	// The clean-up doesn't run if the test binary is killed or times out.
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(m.t, cmd.Start())
	exited := make(chan struct{})
	m.process, m.exited = cmd.Process, exited
	go func() {
		_ = cmd.Wait() // Most of these servers are meant to fail.
		close(exited)
	}()
}

func (m *member) runs() bool {
	select {
	case <-m.exited:
		return false
	default:
		return m.process != nil
	}
}

func (m *member) signal(s syscall.Signal) { require.NoError(m.t, m.process.Signal(s), m.name) }

// stop ends the server in good order.
func (m *member) stop() {
	m.signal(syscall.SIGTERM)
	m.awaitExit()
}

func (m *member) stopIfRunning() {
	if m.runs() {
		m.stop()
	}
}

func (m *member) startIfStopped() {
	if !m.runs() {
		m.start()
	}
}

func (m *member) restart() {
	m.stopIfRunning()
	m.start()
}

// kill ends the server at once, if it runs.
func (m *member) kill() {
	if m.process != nil {
		_ = m.process.Kill() // It may have ended by itself.
		<-m.exited
	}
}

// startInVain starts the server and waits until it gives up.
func (m *member) startInVain() {
	m.start()
	m.awaitExit()
}

func (m *member) awaitExit() { await(m.t, m.name+" to exit", func() bool { return !m.runs() }) }

// log returns the complete lines that the server has written.
func (m *member) log() []byte {
	text, err := os.ReadFile(m.logPath)
	require.NoError(m.t, err)
	return text[:bytes.LastIndexByte(text, '\n')+1]
}

// count returns how often a regular expression matches the log.
func (m *member) count(pattern string) int {
	return len(regexp.MustCompile(pattern).FindAllIndex(m.log(), -1))
}

// awaitLog waits until a regular expression matches the log n times.
func (m *member) awaitLog(n int, pattern string) {
	await(m.t, fmt.Sprintf("%s to log %q %d times", m.name, pattern, n), func() bool { return m.count(pattern) >= n })
}

// file returns the path of the one file that matches a pattern in the data folder.
func (m *member) file(pattern string) string {
	paths, err := filepath.Glob(filepath.Join(m.flags["data-dir"], pattern))
	require.NoError(m.t, err)
	require.Len(m.t, paths, 1, pattern)
	return paths[0]
}

// damage changes the one file that matches a pattern in the data folder.
func (m *member) damage(pattern string, change func(start []byte)) {
	file, err := os.OpenFile(m.file(pattern), os.O_RDWR, 0)
	require.NoError(m.t, err)
	defer file.Close()
	start := make([]byte, 1<<20) // The rest of a write-ahead log is 63 MB of zeros.
	n, err := file.Read(start)
	require.NoError(m.t, err)
	change(start[:n])
	_, err = file.WriteAt(start[:n], 0)
	require.NoError(m.t, err)
}

func (m *member) loseData() { require.NoError(m.t, os.RemoveAll(m.flags["data-dir"])) }

// patience is far longer than anything takes, also on a busy machine.
const patience = 90 * time.Second

func await(t testing.TB, what string, done func() bool) {
	for deadline := time.Now().Add(patience); !done(); time.Sleep(100 * time.Millisecond) {
		require.True(t, time.Now().Before(deadline), "waited in vain for %s", what)
	}
}
