package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"syscall"

	"glassraft/tools/glassraft/internal/cli"
)

const (
	defaultAddress = "127.0.0.1:8080"

	// fallbackPorts is the number of ports after the default that serve tries. A random port would be worse, because a
	// browser stores runs and settings separately for each port.
	fallbackPorts = 9

	// errAddrInUseWindows is WSAEADDRINUSE, which Windows returns instead of syscall.EADDRINUSE.
	errAddrInUseWindows = syscall.Errno(10048)
	// errAddrReservedWindows is WSAEACCES, which Windows returns if a service, such as Hyper-V, has reserved the port.
	errAddrReservedWindows = syscall.Errno(10013)
)

// listen opens a TCP listener on address. If the port is in use and the user didn't choose it, listen tries the next ports.
func listen(ctx context.Context, address string, chosen bool, stderr io.Writer) (net.Listener, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, cli.UsageError("-addr needs a host and a port, such as %s, but found %q", defaultAddress, address)
	}
	var config net.ListenConfig
	listener, err := config.Listen(ctx, "tcp", address)
	first, notNumber := strconv.Atoi(port)
	if isAddrInUse(err) && !chosen && notNumber == nil {
		for near := first + 1; isAddrInUse(err) && near <= first+fallbackPorts; near++ {
			listener, err = config.Listen(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(near)))
		}
		if err == nil {
			fmt.Fprintf(stderr, "%s is in use by another program, so the page gets another port.\n", address)
		}
	}
	switch {
	case isAddrInUse(err):
		// The error of the net package only names a system call.
		return nil, fmt.Errorf("%s is in use by another program; choose another port with -addr, such as -addr 127.0.0.1:0", address)
	case err != nil:
		return nil, fmt.Errorf("-addr %s: %w", address, err)
	}
	return listener, nil
}

func isAddrInUse(err error) bool {
	return errors.Is(err, syscall.EADDRINUSE) || errors.Is(err, errAddrInUseWindows) || errors.Is(err, errAddrReservedWindows)
}

// pageURL returns a URL that a browser on this machine can open, even if the server listens on all addresses.
func pageURL(address net.Addr) string {
	host := address.String()
	if tcp, ok := address.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		host = fmt.Sprintf("localhost:%d", tcp.Port)
	}
	return "http://" + host + "/"
}
