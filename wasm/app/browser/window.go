package browser

import "strings"

// Window describes the browser window, and queues requests to it. In the zero value, the page has not started yet.
type Window struct {
	Address string       // the page's URL, without the fragment
	TabID   string       // a unique ID for this page load
	Narrow  bool         // the window is as narrow as a phone's, so a panel covers the text
	Touch   bool         // the main pointer is a finger
	Safari  bool         // the browser is Safari, which clears the storage after a week without a visit
	Cores   int          // the number of processor cores; 0 if unknown
	Clock   func() int64 // returns the real time, in Unix milliseconds
	// HasKeyboard means that the user has used a keyboard shortcut.
	HasKeyboard bool
	// Embedded means that the page is embed.html, as on a slide.
	Embedded bool
	// IsFrame means that the page is in an iframe.
	IsFrame bool
	// Phone means that the window was phone-sized at startup, in portrait or landscape mode, and is not an iframe.
	Phone bool
	// Stored returns what the browser's storage holds under a key at this moment; another tab may have written it. It may be nil.
	Stored func(key string) string
	// Store writes a value to that storage at once, and reports whether the browser allowed it. The value "" removes the
	// key. It may be nil.
	Store func(key, value string) bool
	// StoredRunIDs returns the IDs of the runs in that storage. It may be nil.
	StoredRunIDs func() []string
	// PrefersDark reports whether the default theme is currently dark. It may be nil.
	PrefersDark func() bool

	requests       []Request
	askedToPersist bool
}

// Attach replaces w with the description of the actual browser window, but keeps the queued requests.
func (w *Window) Attach(real Window) {
	real.requests = w.requests
	*w = real
}

// Started reports whether the page runs in a browser. Until then, nothing is saved.
func (w *Window) Started() bool { return w.Clock != nil }

// Now returns the real time in Unix milliseconds, or 0 before the page has started.
func (w *Window) Now() int64 {
	if !w.Started() {
		return 0
	}
	return w.Clock()
}

// Read returns the result of Stored, or "" if there is no storage.
func (w *Window) Read(key string) string {
	if w.Stored == nil {
		return ""
	}
	return w.Stored(key)
}

// Write returns the result of Store, or true if there is no storage. Unlike a request, a rollback doesn't undo it.
func (w *Window) Write(key, value string) bool { return w.Store == nil || w.Store(key, value) }

// ClusterSize returns the number of nodes for a new cluster, given the usual number. On a phone, it returns a number
// that is small enough for the nodes to be legible.
func (w *Window) ClusterSize(usual int) int {
	const phoneNodes = 3
	if w.Phone && !w.Embedded {
		return phoneNodes
	}
	return usual
}

// IsFile reports whether the page is a file on the user's computer.
func (w *Window) IsFile() bool { return strings.HasPrefix(w.Address, "file:") }

// HasSite reports whether the site's other pages, such as the manual, are available. They aren't if the page was opened
// as a single file.
func (w *Window) HasSite() bool { return !w.IsFile() }

// IsLocal reports whether links to the page work only on the user's computer.
func (w *Window) IsLocal() bool {
	_, host, _ := strings.Cut(w.Address, "://")
	name := host[:strings.IndexAny(host+"/", ":/")]
	isLoopback := strings.HasPrefix(name, "127.") && strings.Trim(name, ".0123456789") == "" || strings.HasPrefix(host, "[::1]")
	return w.IsFile() || name == "localhost" || isLoopback
}

// Link returns the address of the page with a fragment.
func (w *Window) Link(fragment string) string { return w.Address + "#" + fragment }

// Send queues a request.
func (w *Window) Send(r Request) { w.requests = append(w.requests, r) }

// RequestPersistence sends PersistStorage, at most once in a visit. Firefox asks the user for permission, so call it only
// for work that is hard to do again.
func (w *Window) RequestPersistence() {
	if !w.askedToPersist {
		w.askedToPersist = true
		w.Send(PersistStorage{})
	}
}

// TakeRequests returns the queued requests and empties the queue.
func (w *Window) TakeRequests() []Request {
	requests := w.requests
	w.requests = nil
	return requests
}

// IsStandalone reports whether the page is neither in a frame nor embed.html.
func (w *Window) IsStandalone() bool { return !w.IsFrame && !w.Embedded }
