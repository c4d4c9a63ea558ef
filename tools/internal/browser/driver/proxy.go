package driver

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
)

// proxy is an HTTP proxy between WebKit and the web servers. It adds scripts to pages and records requests, because WebKit's driver has no
// commands for that.
type proxy struct {
	*httptest.Server

	requests requestLog[int]

	mu      sync.Mutex
	preload string // A script for the beginning of every page.
	count   int
}

func newProxy() *proxy {
	p := &proxy{}
	p.Server = httptest.NewServer(p)
	return p
}

func (p *proxy) setPreload(script string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.preload = script
}

// watch returns a function that lists the requests from now on.
func (p *proxy) watch() func() []Request {
	before := len(p.requests.list())
	return func() []Request { return p.requests.list()[before:] }
}

// nextRequest returns the ID of a new request, and the script for pages.
func (p *proxy) nextRequest() (id int, preload string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.count++
	return p.count, p.preload
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	id, preload := p.nextRequest()
	p.requests.recordRequest(id, r.URL.String())
	isPage := strings.Contains(r.Header.Get("Accept"), "text/html")
	if isPage {
		r.Header.Del("Accept-Encoding") // A script can only be added to text.
		r.Header.Del("If-None-Match")   // Nor can it be added to a page in the cache, which has the scripts of another tab.
		r.Header.Del("If-Modified-Since")
	}
	r.RequestURI = ""
	response, err := transport.RoundTrip(r)
	if err != nil {
		p.recordError(r, id, err)
		panic(http.ErrAbortHandler) // The browser sees a broken connection, too.
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusBadRequest {
		p.requests.recordFailure(id, http.StatusText(response.StatusCode))
	}
	if isPage && strings.HasPrefix(response.Header.Get("Content-Type"), "text/html") {
		if err := addScript(response, preload); err != nil {
			panic(http.ErrAbortHandler)
		}
	}
	maps.Copy(w.Header(), response.Header)
	w.WriteHeader(response.StatusCode)
	// Hide the writer's ReadFrom: unlike Write, it doesn't cancel the request's context when the browser disconnects.
	if _, err := io.Copy(struct{ io.Writer }{w}, response.Body); err != nil {
		p.recordError(r, id, err)
		panic(http.ErrAbortHandler)
	}
}

// recordError records that a request has failed, unless the browser has cancelled it.
func (p *proxy) recordError(r *http.Request, id int, err error) {
	if r.Context().Err() == nil {
		p.requests.recordFailure(id, err.Error())
	}
}

// transport passes compressed responses through unchanged.
var transport = &http.Transport{DisableCompression: true}

const doctype = "<!doctype html>"

// addScript puts a script before everything else on a page, where the page's own Content-Security-Policy does not apply
// yet.
func addScript(response *http.Response, script string) error {
	page, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	rest := bytes.TrimPrefix(page, []byte(doctype))
	changed := doctype + "<script>" + script + "\ndocument.currentScript.remove();</script>" + string(rest)
	response.Body = io.NopCloser(strings.NewReader(changed))
	response.Header.Set("Content-Length", strconv.Itoa(len(changed)))
	response.Header.Set("Content-Type", "text/html; charset=utf-8") // The page's own declaration now comes too late.
	response.Header.Set("Cache-Control", "no-store")
	return nil
}
