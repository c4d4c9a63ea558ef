package main

import (
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// pipes is a listener in memory, so that these tests run in virtual time.
type pipes struct {
	waiting chan net.Conn
	once    sync.Once
}

func (p *pipes) Accept() (net.Conn, error) {
	if c, open := <-p.waiting; open {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (p *pipes) Close() error   { p.once.Do(func() { close(p.waiting) }); return nil }
func (p *pipes) Addr() net.Addr { return &net.TCPAddr{} }

// slowClients are the clients that could hold a connection forever.
var slowClients = map[string]struct {
	sends string
	reads bool
	limit time.Duration
}{
	"sends nothing":        {"", true, readTimeout},
	"sends half a body":    {"GET / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf", true, readTimeout},
	"sends only a request": {"GET / HTTP/1.1\r\nHost: a\r\n\r\n", true, idleTimeout},
	"doesn't read":         {"GET / HTTP/1.1\r\nHost: a\r\n\r\n", false, writeTimeout},
}

// withEachSlowClient runs a test against a server with one open connection. stop interrupts the server and waits for it.
func withEachSlowClient(t *testing.T, test func(t *testing.T, limit time.Duration, isOpen func() bool, stop func())) {
	for name, client := range slowClients {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, interrupt := context.WithCancel(t.Context())
				defer interrupt()
				ours, theirs := net.Pipe()
				defer ours.Close()
				listener := &pipes{waiting: make(chan net.Conn, 1)}
				listener.waiting <- theirs
				ended := make(chan error, 1)
				go func() { ended <- serveUntilCancelled(ctx, listener, http.NotFoundHandler()) }()
				_, err := io.WriteString(ours, client.sends)
				require.NoError(t, err)
				if client.reads {
					go func() { _, _ = io.Copy(io.Discard, ours) }()
				}
				synctest.Wait()
				isOpen := func() bool { return ours.SetDeadline(time.Time{}) == nil }
				test(t, client.limit, isOpen, func() {
					interrupt()
					require.NoError(t, <-ended)
				})
				// From Go 1.27 on, a goroutine of net/http lingers for 500 ms after it closes a connection. The bubble must outlast it.
				time.Sleep(time.Second)
			})
		})
	}
}

func TestServeClosesUnusedConnections(t *testing.T) {
	t.Parallel()
	withEachSlowClient(t, func(t *testing.T, limit time.Duration, isOpen func() bool, stop func()) {
		time.Sleep(limit - time.Second)
		require.True(t, isOpen())
		time.Sleep(2 * time.Second)
		require.False(t, isOpen())
		stop()
	})
}

func TestServeEndsWithinTwoSecondsWithOpenConnections(t *testing.T) {
	t.Parallel()
	withEachSlowClient(t, func(t *testing.T, _ time.Duration, isOpen func() bool, stop func()) {
		start := time.Now()
		stop()
		require.Less(t, time.Since(start), 2*time.Second)
		require.False(t, isOpen())
	})
}

func TestInterruptedBuildWritesNothing(t *testing.T) {
	t.Parallel()
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	dir := t.TempDir()
	for _, row := range []struct {
		args []string
		want int
	}{
		{[]string{"build", "-o", dir}, cli.StatusInterrupted},
		{[]string{"build", "-single", dir + "/page.html"}, cli.StatusInterrupted},
		{[]string{"serve", "-addr", "127.0.0.1:0", "-dir", dir}, cli.StatusOK},
	} {
		var errs strings.Builder
		require.Equal(t, row.want, program.Run(ctx, row.args, io.Discard, &errs), row.args)
		left, err := os.ReadDir(dir)
		require.NoError(t, err)
		require.Empty(t, left)
	}
}
