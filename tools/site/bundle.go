package site

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"slices"

	"github.com/evanw/esbuild/pkg/api"

	"glassraft/web"
)

const (
	// sourceDir is the folder of the page's sources in [web.Files].
	sourceDir = "src"

	// wasmExecImport is the path under which the page's modules import Go's wasm_exec.js.
	wasmExecImport = "go:wasm_exec"
)

// entryPoints are the sources that each become one file of the site, together with the modules that they import. The service
// worker is bundled separately, because it lists all other files.
var entryPoints = []string{"preload.js", "boot.js", "embed.js", "notes.js", "worker/task.js", "worker/source.js", "style.css", "source.css", "reading.css", "reading.js"}

// oldestBrowsers tells the bundler which syntax and which prefixes the page needs. web/src/boot.js turns older browsers away,
// and docs/hosting.md names these versions.
var oldestBrowsers = []api.Engine{
	{Name: api.EngineChrome, Version: "123"},
	{Name: api.EngineEdge, Version: "123"},
	{Name: api.EngineFirefox, Version: "125"},
	{Name: api.EngineSafari, Version: "17.5"},
	{Name: api.EngineIOS, Version: "17.5"},
}

// readSource returns a file of web/src.
func readSource(name string) ([]byte, error) { return web.Files.ReadFile(path.Join(sourceDir, name)) }

// bundle returns an entry point with all its imports, minified. wasmExec is the text of Go's wasm_exec.js, and constants maps
// global names to the JSON values that replace them.
//
// The result is a classic script, because browsers don't run modules from file: URLs, where the page must at least explain that it
// needs a server. Our own variables keep their names, so that stack traces stay readable.
func bundle(entryPoint string, wasmExec []byte, constants map[string]string) ([]byte, error) {
	sources := &sourceLoader{wasmExec: wasmExec}
	result := api.Build(api.BuildOptions{
		EntryPoints:      []string{entryPoint},
		Bundle:           true,
		Format:           api.FormatIIFE,
		Target:           api.ES2020, // so that a browser that is too old can still run the script that says so
		Engines:          oldestBrowsers,
		Charset:          api.CharsetUTF8,
		MinifyWhitespace: true,
		MinifySyntax:     true,
		Banner:           map[string]string{"js": `"use strict";`}, // ES modules run in strict mode, so the bundle must, too
		Define:           constants,
		Plugins:          []api.Plugin{{Name: "web", Setup: sources.register}},
	})
	var errs []error
	messages := slices.Concat(result.Errors, result.Warnings)
	for _, text := range api.FormatMessages(messages, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("site: %s: %w", entryPoint, err)
	}
	return slices.Concat(sources.copyright, result.OutputFiles[0].Contents), nil
}

// sourceLoader is an esbuild plugin that reads modules from [web.Files] instead of the disk.
type sourceLoader struct {
	wasmExec  []byte
	copyright []byte // the notice at the top of wasm_exec.js, once a module has imported it
}

func (l *sourceLoader) register(build api.PluginBuild) {
	build.OnResolve(api.OnResolveOptions{Filter: "."}, l.resolve)
	build.OnLoad(api.OnLoadOptions{Filter: "."}, l.load)
}

func (l *sourceLoader) resolve(args api.OnResolveArgs) (api.OnResolveResult, error) {
	name := args.Path
	if name != wasmExecImport {
		name = path.Join(path.Dir(args.Importer), name)
	}
	return api.OnResolveResult{Path: name, Namespace: "web"}, nil
}

func (l *sourceLoader) load(args api.OnLoadArgs) (api.OnLoadResult, error) {
	if args.Path == wasmExecImport {
		notice, _, _ := bytes.Cut(l.wasmExec, []byte("\n\n"))
		l.copyright = slices.Concat(notice, []byte("\n"))
		short := api.Transform(string(l.wasmExec), api.TransformOptions{MinifyIdentifiers: true})
		return api.OnLoadResult{Contents: new(string(short.Code)), Loader: api.LoaderJS, Errors: short.Errors}, nil
	}
	text, err := readSource(args.Path)
	return api.OnLoadResult{Contents: new(string(text)), Loader: api.LoaderDefault}, err
}

// playerModule returns the module that defines <glassraft-player>, minified, for a place next to embed.html.
func playerModule() ([]byte, error) {
	source, err := web.Player.ReadFile("player/player.js")
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	source = bytes.Replace(source, []byte(`"site/embed.html"`), []byte(`"embed.html"`), 1)
	options := api.TransformOptions{Target: api.ES2022, Engines: oldestBrowsers, Charset: api.CharsetUTF8, MinifyWhitespace: true}
	result := api.Transform(string(source), options)
	if len(result.Errors) > 0 {
		return nil, fmt.Errorf("site: player.js: %s", result.Errors[0].Text)
	}
	return result.Code, nil
}
