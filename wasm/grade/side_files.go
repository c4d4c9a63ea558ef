package grade

import (
	"path"
	"slices"
)

// withoutSideFiles removes files that no student handed in: a copy of the class list, and an empty file that the LMS
// has added to every upload.
func (r *reader) withoutSideFiles(k *classList, submissions []checked) []checked {
	if !slices.ContainsFunc(submissions, checked.isResult) {
		return submissions // Without any results, the empty files may be what the students handed in.
	}
	uploaders, owners := map[int]bool{}, map[string][]int{}
	for _, each := range submissions {
		for _, i := range each.match.students {
			uploaders[i] = true
			if name := path.Base(each.path); !each.isResult() {
				owners[name] = append(owners[name], i)
			}
		}
	}
	isEverywhere := map[string]bool{}
	for name, students := range owners {
		isEverywhere[name] = len(uploaders) > 1 && len(union(students)) == len(uploaders)
	}
	return slices.DeleteFunc(submissions, func(each checked) bool {
		isFromPlatform := each.isEmpty && isEverywhere[path.Base(each.path)]
		return isFromPlatform || len(each.match.students) == 0 && r.listsClass(each.fileWithoutResult, k)
	})
}

// listsClass reports whether a file, which may be nil, has the same students as the class list.
func (r *reader) listsClass(f *File, k *classList) bool {
	if f == nil {
		return false
	}
	other, err := newReader(r.Settings).readClass(*f, nil)
	return err == nil && slices.EqualFunc(other.students, k.students, func(a, b student) bool { return a.name == b.name && a.key() == b.key() })
}
