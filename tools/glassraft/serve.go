package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/site"
	"glassraft/tools/site/serve"
)

const (
	// serveFolder is where serve builds the site by default, below the module's root. Git ignores it.
	serveFolder = ".build/site"

	// These limit how long a client can hold a connection without using it.
	readTimeout  = 10 * time.Second // time limit for reading a request
	writeTimeout = 10 * time.Minute // time limit for writing a response; enough for the compressed program at 56 kbit/s
	idleTimeout  = time.Minute      // time limit between two requests

	// shutdownTimeout is how long downloads may continue after an interrupt. serve must end within two seconds.
	shutdownTimeout = 500 * time.Millisecond
)

var serveSubcommand = cli.Subcommand{
	Name:    "serve",
	Summary: "serve the page on this machine",
	Examples: []cli.Example{
		{Command: "serve -open", Description: "open the page in your browser"},
	},
	FlagGroups:      []cli.FlagGroup{{Names: []string{"open"}}},
	RunsUntilSignal: true,
	Prepare:         prepareServe,
}

func prepareServe(flags *flag.FlagSet) cli.RunFunc {
	s := serveCommand{}
	flags.StringVar(&s.address, "addr", defaultAddress,
		"`host:port` to serve on; port 0 picks a free port. Without -addr, serve takes the next free port if this one is in use")
	flags.BoolVar(&s.open, "open", false, "open the page in your browser")
	folder := "`folder` to build into (default " + serveFolder + ")"
	if embeddedSite != nil {
		folder = "`folder` to write the page into and to serve; without it, serve writes nothing"
	}
	flags.StringVar(&s.dir, "dir", "", folder)
	return func(ctx context.Context, _ []string, stdout, stderr io.Writer) error {
		flags.Visit(func(f *flag.Flag) { s.explicitAddress = s.explicitAddress || f.Name == "addr" })
		return s.serve(ctx, stdout, stderr)
	}
}

// serveCommand holds the flags of the serve subcommand.
type serveCommand struct {
	address         string
	explicitAddress bool // the user chose the address
	open            bool // open the page in the user's browser
	dir             string
}

// serve serves the site until ctx is cancelled. It opens the port first, so that a busy port is reported before the long
// build.
func (s serveCommand) serve(ctx context.Context, stdout, stderr io.Writer) error {
	listener, err := listen(ctx, s.address, s.explicitAddress, stderr)
	if err != nil {
		return err
	}
	defer listener.Close()

	handler, err := s.handler(ctx, stderr)
	if err != nil {
		return err
	}
	url := pageURL(listener.Addr())
	fmt.Fprintf(stdout, "Glassraft is at %s\n", url)
	if s.open {
		go openBrowser(url, stderr)
	}
	return serveUntilCancelled(ctx, listener, handler)
}

// serveUntilCancelled answers requests until ctx is cancelled.
func serveUntilCancelled(ctx context.Context, listener net.Listener, handler http.Handler) error {
	server := &http.Server{
		Handler:      handler,
		ReadTimeout:  readTimeout,
		WriteTimeout: writeTimeout,
		IdleTimeout:  idleTimeout,
	}
	stopped := make(chan error, 1)
	go func() {
		<-ctx.Done()
		timeout, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownTimeout)
		defer cancel()
		stopped <- errors.Join(server.Shutdown(timeout), server.Close())
	}()
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	if err := <-stopped; !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return nil // A download was still in progress; server.Close has cut it off.
}

// handler returns the HTTP handler for the site. It builds the site first if necessary.
func (s serveCommand) handler(ctx context.Context, stderr io.Writer) (http.Handler, error) {
	if embeddedSite != nil && s.dir == "" {
		return embeddedSite.Handler()
	}
	quality := defaultQuality()
	if embeddedSite == nil {
		fmt.Fprintln(stderr, "Building the page; the first time can take a few minutes.")
		quality = site.BrotliQuick // Whoever serves from the sources waits for the build, not for the download.
	}
	if s.dir == "" {
		root, err := site.Root(ctx)
		if err != nil {
			return nil, err
		}
		s.dir = filepath.Join(root, filepath.FromSlash(serveFolder))
	}
	if _, err := writeSite(ctx, s.dir, quality); err != nil {
		return nil, err
	}
	return serve.Handler(s.dir)
}
