package live

import (
	"slices"
	"sync"
)

// queue holds inputs for the loop. Unlike a buffered channel, it lets a caller withdraw a call, and so be sure that the
// call had no effect.
type queue[T comparable] struct {
	mu       sync.Mutex
	items    []T
	isClosed bool
}

// put adds an item, unless the queue is closed.
func (q *queue[T]) put(item T) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.isClosed {
		return false
	}
	q.items = append(q.items, item)
	return true
}

// take removes the oldest item, if there is one.
func (q *queue[T]) take() (item T, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.items) == 0 {
		return item, false
	}
	item, q.items[0] = q.items[0], item
	q.items = q.items[1:]
	return item, true
}

func (q *queue[T]) isEmpty() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.items) == 0
}

// withdraw removes an item, and reports whether it was still there.
func (q *queue[T]) withdraw(item T) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	i := slices.Index(q.items, item)
	if i >= 0 {
		q.items = slices.Delete(q.items, i, i+1)
	}
	return i >= 0
}

// close refuses further items, and removes the remaining ones.
func (q *queue[T]) close() (rest []T) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.isClosed = true
	rest, q.items = q.items, nil
	return rest
}
