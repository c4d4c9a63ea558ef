package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/chromedp/chromedp"

	"glassraft/tools/internal/browser"
	"glassraft/tools/site"
)

// benchHTML defines run, which runs the program and resolves to its exit status. It posts what the program prints with
// synchronous requests, because the program doesn't return to the event loop while it measures.
const benchHTML = `<!doctype html><title>bench</title><script src="wasm_exec.js"></script><script>
console.log = (line) => {
  const request = new XMLHttpRequest();
  request.open("POST", "print", false);
  request.send(line + "\n");
};
async function run() {
  const go = new Go();
  let status;
  go.exit = (code) => { status = code; };
  const program = await WebAssembly.instantiateStreaming(fetch("program.wasm"), go.importObject);
  await go.run(program.instance);
  return status;
}
</script>`

// measureInBrowser runs bench.Run in a headless Chromium, and copies its output to out.
func measureInBrowser(ctx context.Context, out io.Writer, root string) error {
	allocator, stopAllocator, err := browser.Allocator(ctx)
	if err != nil {
		return err
	}
	defer stopAllocator()
	dir, err := os.MkdirTemp("", "glassraft-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := buildProgram(ctx, root, dir); err != nil {
		return err
	}
	mux := http.NewServeMux()
	mux.Handle("GET /", http.FileServer(http.Dir(dir)))
	mux.HandleFunc("POST /print", func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(out, r.Body) })
	server := httptest.NewServer(mux)
	defer server.Close()

	tab, stopTab := chromedp.NewContext(allocator)
	defer stopTab()
	if err := chromedp.Do(tab, chromedp.Navigate(server.URL)); err != nil {
		return err
	}
	status, err := chromedp.Run(tab, chromedp.Evaluate[int]("run()", chromedp.EvalAwaitPromise))
	if err != nil {
		return err
	}
	if status != 0 {
		return fmt.Errorf("the program in the browser ended with status %d", status)
	}
	return nil
}

// buildProgram writes the page, the program and Go's wasm_exec.js into dir.
func buildProgram(ctx context.Context, root, dir string) error {
	loader, err := site.WasmExec(ctx, root)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, "wasm_exec.js"), loader, 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, "index.html"), []byte(benchHTML), 0o644); err != nil {
		return err
	}
	build := exec.CommandContext(ctx, "go", "build", "-o", filepath.Join(dir, "program.wasm"), "./tools/bench/program")
	build.Dir = root
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if text, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("build the program for the browser: %w\n%s", err, text)
	}
	return nil
}
