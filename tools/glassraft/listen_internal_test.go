package main

import (
	"fmt"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestServeSaysThatThePortIsBusy(t *testing.T) {
	t.Parallel()
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer busy.Close()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusFailed, program.Run(t.Context(), []string{"serve", "-addr", busy.Addr().String()}, &out, &errs))
	require.Equal(t, "glassraft serve: "+busy.Addr().String()+
		" is in use by another program; choose another port with -addr, such as -addr 127.0.0.1:0\n", errs.String())
	require.Empty(t, out.String())
}

// If the default port is in use, the page gets the next free one.
func TestListenTakesThePortAfterABusyOne(t *testing.T) {
	t.Parallel()
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer busy.Close()
	address := busy.Addr().String()
	var errs strings.Builder
	listener, err := listen(t.Context(), address, false, &errs)
	require.NoError(t, err)
	defer listener.Close()
	require.Equal(t, address+" is in use by another program, so the page gets another port.\n", errs.String())
	first, next := busy.Addr().(*net.TCPAddr).Port, listener.Addr().(*net.TCPAddr).Port
	require.Greater(t, next, first)
	require.LessOrEqual(t, next, first+fallbackPorts)
}

func TestListenGivesUpAfterTheNearPorts(t *testing.T) {
	t.Parallel()
	const first = 20_000
	for port := first; port <= first+fallbackPorts; port++ {
		if listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port)); err == nil {
			defer listener.Close()
		} // Otherwise, another program uses the port.
	}
	var errs strings.Builder
	_, err := listen(t.Context(), fmt.Sprintf("127.0.0.1:%d", first), false, &errs)
	require.EqualError(t, err, "127.0.0.1:20000 is in use by another program; choose another port with -addr, such as -addr 127.0.0.1:0")
	require.Empty(t, errs.String())
}

func TestATakenPortIsRecognisedOnWindows(t *testing.T) {
	t.Parallel()
	for code, want := range map[syscall.Errno]bool{10048: true, 10013: true, syscall.EACCES: false} {
		require.Equal(t, want, isAddrInUse(&net.OpError{Op: "listen", Err: os.NewSyscallError("bind", code)}), "error %d", code)
	}
}

func TestPageURLCanBeOpened(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name    string
		address net.TCPAddr
		want    string
	}{
		{"loopback", net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8080}, "http://127.0.0.1:8080/"},
		{"loopback, version 6", net.TCPAddr{IP: net.IPv6loopback, Port: 80}, "http://[::1]:80/"},
		{"all addresses", net.TCPAddr{IP: net.IPv6unspecified, Port: 8080}, "http://localhost:8080/"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, test.want, pageURL(&test.address))
		})
	}
}

// tools/pack tests that a browser is opened.
func TestAMissingBrowserIsNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	var errs strings.Builder
	openBrowser("http://127.0.0.1:1/", &errs)
	require.Regexp(t, `^No browser opened \(.+: .+ not found in .+\)\. Open http://127\.0\.0\.1:1/ yourself\.\n$`, errs.String())
}
