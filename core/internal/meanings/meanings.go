package meanings

import "fmt"

// Release identifies the meanings of a release. The zero Release is Today. Only a release that changed a meaning has
// a value.
type Release int

// The values are in chronological order. They change with each new value, so only String's result may be stored.
const (
	Unknown Release = iota - 4 // of something that was stored without a mark; see Candidates
	V16                        // 1.6 and all earlier releases
	V17                        // 1.7
	V18                        // 1.8
	Today                      // since 1.9
)

// All returns the meanings of all releases, newest first.
func All() (list []Release) {
	for r := Today; r > Unknown; r-- {
		list = append(list, r)
	}
	return list
}

// UpTo reports whether r is the given release or an earlier one.
func (r Release) UpTo(last Release) bool { return r <= last }

// Candidates returns the meanings with which something that was stored with r may have been made, newest first. Marks
// exist since release 1.8.
func (r Release) Candidates() []Release {
	if r == Unknown {
		return []Release{V17, V16}
	}
	return []Release{r}
}

var names = map[Release]string{Unknown: "", V16: "1.6", V17: "1.7", V18: "1.8", Today: "1.9"}

// String returns the release's number, such as "1.7", or "" for Unknown.
func (r Release) String() string { return names[r] }

// Parse is the inverse of Release.String. With an error, it returns Today.
func Parse(text string) (Release, error) {
	for r, name := range names {
		if name == text {
			return r, nil
		}
	}
	return Today, fmt.Errorf("%.20q is unknown to this release of Glassraft; use the one that saved the file, or a later one", text)
}
