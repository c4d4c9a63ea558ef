package grade

import (
	"slices"
	"strings"
)

// withName returns the students with a name. Failing that, it returns those with a similar name: the two share at least two words, and
// one contains all the words of the other.
func (r *roster) withName(name string) (list []int, isExact bool) {
	if list := r.byName.find(nameKeys(name)...); len(list) > 0 {
		return list, true
	}
	const sharedMin = 2
	parts := slices.Compact(slices.Sorted(slices.Values(words(name))))
	shared := map[int]int{}
	for _, word := range parts {
		for _, i := range r.byWord[word] {
			shared[i]++
		}
	}
	for i, count := range shared {
		if count >= sharedMin && (count == len(parts) || count == len(words(r.students[i].name))) {
			list = append(list, i)
		}
	}
	slices.Sort(list)
	return list, false
}

// likeness holds the students who share the most words with a name, and the number of words. Prefixes count, as in Will
// and William.
type likeness struct {
	students []int
	words    int
}

func (r *roster) closestTo(name string) []int { return r.likenessOf(name).students }

func (r *roster) likenessOf(name string) (best likeness) {
	if known, is := r.closest[name]; is {
		return known
	}
	// Count the matching words on both sides and use the minimum, so that P. Patel shares only one with Raj Patel.
	ofName, ofStudent := make([]int, len(r.students)), make([]int, len(r.students))
	matched := map[string]bool{}
	parts := words(name)
	for _, word := range parts[:min(len(parts), tokensMax)] {
		var sharing []int
		for _, listed := range r.wordsByFirstByte[word[0]] {
			// Short listed words, such as initials, don't count as prefixes.
			if strings.HasPrefix(listed, word) || len(listed) > 2 && strings.HasPrefix(word, listed) {
				sharing = append(sharing, r.byWord[listed]...)
				matched[listed] = true
			}
		}
		for _, i := range union(sharing) {
			ofName[i]++
		}
	}
	for listed := range matched {
		for _, i := range r.byWord[listed] {
			ofStudent[i]++
		}
	}
	for i := range r.students {
		if count := min(ofName[i], ofStudent[i]); count > best.words {
			best = likeness{[]int{i}, count}
		} else if count == best.words && count > 0 {
			best.students = append(best.students, i)
		}
	}
	r.closest[name] = best
	return best
}

// fitsClassmate reports whether the closest matches for a name include anyone besides the given students.
func (r *roster) fitsClassmate(name string, students ...int) bool {
	return len(union(r.closestTo(name), students)) > len(students)
}

// spelling is what withSpelling returns.
type spelling struct {
	students []int
	isExact  bool
}

// withSpelling is like withName, but a match is exact only if the accents and spaces agree too.
func (r *roster) withSpelling(name string) (list []int, isExact bool) {
	if known, is := r.spellings[name]; is {
		return known.students, known.isExact
	}
	list, isExact = r.withName(name)
	if isExact {
		alike := slices.DeleteFunc(slices.Clone(list), func(i int) bool { return !isSpeltAlike(name, r.students[i].name) })
		isExact = len(alike) > 0
		if isExact {
			list = alike
		}
	}
	r.spellings[name] = spelling{list, isExact}
	return list, isExact
}

func (r *roster) withWord(word string) []int { return r.byWord.find(words(word)...) }

// isNameWord reports whether a word is part of a listed name, and is longer than an ASCII initial.
func (r *roster) isNameWord(word string) bool { return len(word) > 1 && len(r.withWord(word)) > 0 }
