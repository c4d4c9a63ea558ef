package compare

import (
	"cmp"
	"sync"
)

// pool plays repeats with several workers, and keeps their results in order.
//
// The workers share the program's memory, so one of them may run out of it although its repeat would fit alone. Such a
// result would depend on the number of cores. So it is discarded, and the pool goes on with half as many workers.
type pool struct {
	play     func(number int) (Repeat, error)
	progress func(played []Repeat, planned int) // may be nil
	workers  int
	played   []Repeat
}

// playUpTo plays the repeats that are missing.
func (p *pool) playUpTo(planned int) error {
	p.report(planned)
	for {
		r := round{pool: p, planned: planned, started: len(p.played), finished: map[int]Repeat{}}
		var others sync.WaitGroup
		for range p.workers - 1 {
			others.Go(r.work)
		}
		r.work()
		others.Wait()
		if r.err != nil || !r.isCrowded {
			return r.err
		}
		p.workers /= 2
	}
}

func (p *pool) report(planned int) {
	if p.progress != nil {
		p.progress(p.played, planned)
	}
}

// round is an attempt to play the missing repeats with a fixed number of workers.
type round struct {
	pool    *pool
	planned int

	mutex     sync.Mutex     // guards the fields below, and pool.played
	started   int            // the number of the repeat that was started last
	finished  map[int]Repeat // by number: the repeats that wait for an earlier one
	isCrowded bool           // a repeat has run out of memory while there were other workers
	err       error
}

func (r *round) work() {
	for number, exists := r.start(); exists; number, exists = r.start() {
		r.finish(r.pool.play(number))
	}
}

// start returns the number of the next repeat to play.
func (r *round) start() (number int, exists bool) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.started++
	return r.started, r.started <= r.planned && !r.isCrowded && r.err == nil
}

func (r *round) finish(repeat Repeat, err error) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	p := r.pool
	switch {
	case err != nil:
		r.err = cmp.Or(r.err, err)
	case p.workers > 1 && (repeat.Sides[A].ranOutOfMemory || repeat.Sides[B].ranOutOfMemory):
		r.isCrowded = true
	default:
		r.finished[repeat.Number] = repeat
	}
	for next, exists := r.finished[len(p.played)+1]; exists; next, exists = r.finished[len(p.played)+1] {
		delete(r.finished, next.Number)
		p.played = append(p.played, next)
		p.report(r.planned)
	}
}
