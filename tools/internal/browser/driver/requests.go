package driver

import (
	"slices"
	"sync"
)

// requestLog records requests by the ID that the browser gives them. Its zero value is ready to use, and several
// goroutines may use it at once.
type requestLog[ID comparable] struct {
	mu  sync.Mutex
	ids []ID
	all []Request
}

func (r *requestLog[ID]) recordRequest(id ID, url string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ids, r.all = append(r.ids, id), append(r.all, Request{URL: url})
}

// recordFailure records why the newest request with an ID failed. A redirected request keeps its ID.
func (r *requestLog[ID]) recordFailure(id ID, why string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, sent := range slices.Backward(r.ids) {
		if sent == id {
			r.all[i].Failure = why
			return
		}
	}
}

func (r *requestLog[ID]) list() []Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.all)
}
