package keep

import (
	"encoding/json"
	"errors"
	"fmt"
)

// KeyPrefix is the beginning of each saved run's key. A run's lock has the same name as its key.
const KeyPrefix = "glassraft.run."

// Errands for the browser.
type (
	// Store writes a value under the key of a run. The answer is Stored.
	Store struct{ ID, Value string }
	// Hold takes the lock of a run for this tab, and releases that of the previous run.
	Hold struct{ ID string }
	// Forget deletes a run.
	Forget struct{ ID string }
	// List asks for all saved runs. The answer is Listed.
	List struct{}
	// Fetch asks for a run and its lock. The answer is Fetched.
	Fetch struct{ ID string }
)

// Answers of the browser.
type (
	// Stored is the result of a Store.
	Stored struct {
		ID      string
		Problem Problem
	}
	// Listed holds all saved runs.
	Listed struct{ Entries []Entry }
	// Fetched is a saved run. If Ours is true, this tab holds its lock; otherwise the run is
	// open in another tab.
	Fetched struct {
		Entry

		Ours bool
	}
)

// Problem is why the storage refused a run.
type Problem uint8

const (
	ProblemNone   Problem = iota
	ProblemFull           // there is no room
	ProblemDenied         // the browser does not allow storage
)

// Entry is a saved run as it is in the storage.
type Entry struct {
	ID    string
	Value string // see Saved; "" if the run does not exist
	Open  bool   // in another tab
}

// Saved is the value of a saved run, as JSON. boot.js also reads it, after this program has crashed.
type Saved struct {
	Version int    `json:"version"`
	Written int64  `json:"written"` // ms since 1970
	Event   int    `json:"event"`   // the current one, counted from 1
	Total   int    `json:"total"`   // the length of the branch
	Title   string `json:"title"`   // "" if it has none
	// Untouched means that the user has not done anything in the run.
	Untouched bool `json:"untouched,omitempty"`
	// Lesson is a link to the lesson's current step; "" if there was no lesson. Own means
	// that the run also has events that are not from the lesson.
	Lesson string `json:"lesson,omitempty"`
	Own    bool   `json:"own,omitempty"`
	Run    []byte `json:"saved"` // as script.Save returns it
}

const savedVersion = 1

// Read parses the value. It returns an error if the value is damaged or from another version.
func (e Entry) Read() (Saved, error) {
	var saved Saved
	if err := json.Unmarshal([]byte(e.Value), &saved); err != nil {
		return saved, fmt.Errorf("it is damaged (%w)", err)
	}
	if saved.Version != savedVersion {
		return saved, errors.New("it was saved by another version of Glassraft")
	}
	return saved, nil
}
