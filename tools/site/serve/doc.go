// Package serve serves a built site over HTTP, from a folder or from an archive.
//
// [Handler] is the server that the command and the browser tests use. It sends the compressed variant that the client prefers,
// and lets browsers cache files with a hash in their names forever. An [Archive] is a whole site in one zip file, which the
// installed command embeds. A [DraftHandler] serves the page while the rest is still being built. The package
// compiles nothing: tools/site builds the site.
//
// Read handler.go, then archive.go and draft.go.
//
//	handler, err := serve.Handler("dist")
//	err = http.ListenAndServe("127.0.0.1:8080", handler)
package serve
