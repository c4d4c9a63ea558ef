package driver

import (
	"slices"
	"sync"
)

// requests records requests by the ID that the browser gives them. Its zero value is ready to use, and several
// goroutines may use it at once.
type requests[ID comparable] struct {
	mu  sync.Mutex
	ids []ID
	all []Request
}

func (r *requests[ID]) sent(id ID, url string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ids, r.all = append(r.ids, id), append(r.all, Request{URL: url})
}

// failed records why the newest request with an ID failed. A redirected request keeps its ID.
func (r *requests[ID]) failed(id ID, why string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, sent := range slices.Backward(r.ids) {
		if sent == id {
			r.all[i].Failure = why
			return
		}
	}
}

func (r *requests[ID]) list() []Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.all)
}
