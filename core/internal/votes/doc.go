// Package votes recognises split votes: elections in which several nodes campaigned and
// none could win. core/history marks them on the timeline, and core/check counts them for
// conditions.
//
// It has no state: the caller tracks which nodes campaigned. Read split.go.
package votes
