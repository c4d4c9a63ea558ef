package paged

import "slices"

// pageSize is the number of elements in a page. It is small because searches do thousands
// of short runs, and each run allocates the first page of every Array.
const pageSize = 64

// Array is a copy-on-write array that grows on demand; new elements are zero. It grows by
// pages, so appending never copies existing elements. A clone shares each page with the
// original until one of the two calls At for an element on that page.
type Array[T any] struct{ pages []page[T] }

type page[T any] struct {
	elements []T // pageSize elements, or nil if all are zero
	shared   bool
}

// At returns an element that the caller may change.
func (t *Array[T]) At(i uint64) *T {
	for i/pageSize >= uint64(len(t.pages)) {
		t.pages = append(t.pages, page[T]{})
	}
	p := &t.pages[i/pageSize]
	if p.elements == nil || p.shared {
		own := make([]T, pageSize)
		copy(own, p.elements)
		*p = page[T]{elements: own}
	}
	return &p.elements[i%pageSize]
}

// Get returns an element, zero if it does not exist yet. It never grows the array.
func (t *Array[T]) Get(i uint64) (element T) {
	if i/pageSize < uint64(len(t.pages)) && t.pages[i/pageSize].elements != nil {
		element = t.pages[i/pageSize].elements[i%pageSize]
	}
	return element
}

// Clone returns an independent array with the same elements. The elements are copied
// shallowly.
func (t *Array[T]) Clone() Array[T] {
	for i := range t.pages {
		t.pages[i].shared = true
	}
	return Array[T]{slices.Clone(t.pages)}
}
