// Package meanings selects the release whose meanings a script has.
//
// A few commands and conditions have changed their meaning between releases. A script file always has today's. But a
// stored result, link or search must keep the outcome that it had, so it is played with the meanings of its release.
package meanings

// Release identifies the meanings of a release. The zero Release is Today. Only a release that changed a meaning has
// a value.
type Release int

// The values are in chronological order. They change with each new value, so only String's result may be stored.
const (
	V16   Release = iota - 2 // 1.6 and all earlier releases
	V17                      // 1.7
	Today                    // since 1.8
)

// UpTo reports whether r is the given release or an earlier one.
func (r Release) UpTo(last Release) bool { return r <= last }

var names = map[Release]string{V16: "1.6", V17: "1.7", Today: "1.8"}

// String returns the release's number, such as "1.7".
func (r Release) String() string { return names[r] }
