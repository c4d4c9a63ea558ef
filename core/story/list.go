package story

// list is an immutable list that shares a prefix with the lists it was made from; nil is the empty list. This lets a
// history.History store the story as of every event, and take checkpoints without copying items. Appending takes
// constant time, and indexing logarithmic time (Myers, "An applicative random-access stack", 1983).
type list[T any] struct {
	last   *T
	rest   *list[T] // the list without last
	jump   *list[T] // a shorter prefix of the list, for skipping
	length int
}

func (l *list[T]) len() int {
	if l == nil {
		return 0
	}
	return l.length
}

func (l *list[T]) append(v *T) *list[T] {
	jump := l
	if l != nil && l.jump != nil && l.length-l.jump.length == l.jump.length-l.jump.jump.len() {
		jump = l.jump.jump
	}
	return &list[T]{last: v, rest: l, jump: jump, length: l.len() + 1}
}

func (l *list[T]) at(i int) T {
	if i < 0 || i >= l.len() {
		panic("invariant: an index is within the story")
	}
	for l.length > i+1 {
		if l.jump.len() > i {
			l = l.jump
		} else {
			l = l.rest
		}
	}
	return *l.last
}

// replace returns a list in which v replaces the element at index i. Its cost grows with the number of later elements.
func (l *list[T]) replace(i int, v T) *list[T] {
	var later []*T
	for ; l.len() > i; l = l.rest {
		if l.length > i+1 {
			later = append(later, l.last)
		}
	}
	l = l.append(&v)
	for j := len(later) - 1; j >= 0; j-- {
		l = l.append(later[j])
	}
	return l
}

func (l *list[T]) slice() []T {
	all := make([]T, l.len())
	for ; l != nil; l = l.rest {
		all[l.length-1] = *l.last
	}
	return all
}
