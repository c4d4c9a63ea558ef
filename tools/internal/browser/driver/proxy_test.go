package driver

import (
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestProxy(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/page":
			w.Header().Set("Content-Type", "text/html")
			_, _ = io.WriteString(w, "<!doctype html><p>x")
		case "/data":
			w.Header().Set("Content-Type", "text/plain")
			_, _ = io.WriteString(w, "<!doctype html>")
		case "/broken":
			panic(http.ErrAbortHandler)
		default:
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	p := newProxy()
	t.Cleanup(p.Close)
	p.setPreload("early()")
	address, err := url.Parse(p.URL)
	require.NoError(t, err)
	client := http.Client{Transport: &http.Transport{Proxy: http.ProxyURL(address), DisableKeepAlives: true}}
	read := func(path string) (text string, err error) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+path, nil)
		require.NoError(t, err)
		request.Header.Set("Accept", "text/html")
		response, err := client.Do(request)
		if err != nil {
			return "", err
		}
		defer response.Body.Close()
		content, err := io.ReadAll(response.Body)
		return string(content), err
	}

	_, err = read("/missing")
	require.NoError(t, err)
	requests := p.watch()
	page, err := read("/page")
	require.NoError(t, err)
	require.Equal(t, "<!doctype html><script>early()\ndocument.currentScript.remove();</script><p>x", page)
	data, err := read("/data")
	require.NoError(t, err)
	require.Equal(t, "<!doctype html>", data, "only pages get the script")
	_, err = read("/missing")
	require.NoError(t, err)
	_, err = read("/broken")
	require.Error(t, err, "the browser notices that the connection broke")

	all := requests()
	require.Len(t, all, 4, "earlier requests do not count")
	require.Equal(t, Request{server.URL + "/page", ""}, all[0])
	require.Equal(t, Request{server.URL + "/missing", "Not Found"}, all[2])
	require.Contains(t, all[3].Failure, "EOF")
}

func TestACancelledDownloadHasNotFailed(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "1000000000000")
		_, _ = io.Copy(w, rand.Reader) // It ends with an error when the proxy disconnects.
	}))
	defer server.Close()
	p := newProxy()
	defer p.Close()
	address, err := url.Parse(p.URL)
	require.NoError(t, err)
	client := http.Client{Transport: &http.Transport{Proxy: http.ProxyURL(address)}}

	response, err := client.Get(server.URL + "/large")
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	p.Close() // This waits until the proxy has finished the request.
	require.Equal(t, []Request{{URL: server.URL + "/large"}}, p.requests.list())
}
