package main

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"glassraft/core/find"
)

// results is what find saves: one line of JSON for each shard.
type results struct {
	Version int `json:"glassraftFind"` // resultsVersion
	// These say what was searched. Only results in which they are equal can be merged.
	World      string   `json:"world"`
	Conditions []string `json:"conditions"`
	Total      int      `json:"total"` // runs of all shards together
	Shortest   bool     `json:"shortest,omitempty"`
	Shards     int      `json:"shards"`

	Shard    int            `json:"shard"`
	Done     int            `json:"done"` // all runs of this shard up to this one were done
	Over     bool           `json:"over"` // the search of this shard has ended
	Runs     int            `json:"runs"`
	Events   int            `json:"events"`
	Seconds  float64        `json:"seconds"`
	Coverage map[string]int `json:"coverage"` // in how many runs each thing happened
	Found    []foundRun     `json:"found"`    // for each condition

	Sum string `json:"crc32"` // of the line with an empty Sum
}

const resultsVersion = 1

// resultsBytesMax limits a file of results. A line has a few kilobytes, plus the events of the script after -from.
const resultsBytesMax = 128 << 20

// foundRun is a run in which a condition held.
type foundRun struct {
	Seed   uint64 `json:"seed"`             // 0: none was found
	Events int    `json:"events"`           // until the condition held
	Script string `json:"script,omitempty"` // the shrunk run
}

func (r foundRun) found() find.Found { return find.Found{Seed: r.Seed, Events: r.Events} }

// soFar returns the part that a search continues from.
func (r results) soFar() find.Result {
	from := find.Result{Done: r.Done, Runs: r.Runs, Events: r.Events, Coverage: r.Coverage}
	if from.Coverage != nil {
		for _, each := range r.Found {
			from.Found = append(from.Found, each.found())
		}
	}
	return from
}

func (r *results) set(from find.Result, seconds float64) {
	r.Done, r.Runs, r.Events, r.Coverage, r.Seconds = from.Done, from.Runs, from.Events, from.Coverage, seconds
	for i, each := range from.Found {
		if r.Found[i].Seed != each.Seed {
			r.Found[i] = foundRun{Seed: each.Seed, Events: each.Events}
		}
	}
}

// line returns the results as a line of JSON.
func (r results) line() ([]byte, error) {
	r.Sum = ""
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	r.Sum = fmt.Sprintf("%08x", crc32.ChecksumIEEE(text))
	text, err = json.Marshal(r)
	return append(text, '\n'), err
}

// readResults reads all lines of a file. Its errors name the line.
func readResults(name string) ([]results, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, resultsBytesMax+1))
	if err != nil {
		return nil, err
	}
	if len(text) > resultsBytesMax {
		return nil, fmt.Errorf("%s: too large for the results of a search (legal: up to %d MiB; give each shard a file of its own)", name, resultsBytesMax>>20)
	}
	var list []results
	for line := range bytes.SplitSeq(bytes.TrimSuffix(text, []byte("\n")), []byte("\n")) {
		i := len(list)
		var r results
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("%s:%d: damaged results: %w", name, i+1, err)
		}
		if r.Version != resultsVersion {
			return nil, fmt.Errorf("%s:%d: results of version %d (this program reads version %d)", name, i+1, r.Version, resultsVersion)
		}
		again, err := r.line()
		if err != nil || !bytes.Equal(bytes.TrimSuffix(again, []byte("\n")), line) {
			return nil, fmt.Errorf("%s:%d: damaged results: the checksum is not %s", name, i+1, r.Sum)
		}
		if !r.possible() {
			return nil, fmt.Errorf("%s:%d: damaged results: no search has these numbers", name, i+1)
		}
		list = append(list, r)
	}
	return list, nil
}

// possible reports whether the numbers fit together. The checksum only guards against accidents.
func (r results) possible() bool {
	return 0 <= r.Shard && r.Shard < r.Shards && r.Shards <= shardsMax && len(r.Found) == len(r.Conditions) &&
		0 <= r.Runs && r.Runs <= r.Done && r.Events >= 0
}

// keeper saves the results of a search now and then.
type keeper struct {
	name    string // "" if nothing is saved
	results results
	saved   time.Time
	note    func(error) // tells the user that a save during the search has failed
	failed  bool        // the last one did, and the user knows
}

// keeper returns the keeper for a new search, or for one that continues.
func (f *finder) keeper() (*keeper, error) {
	k := &keeper{name: f.save, saved: time.Now(), results: results{
		Version: resultsVersion, World: f.world.String(), Total: f.search.Runs, Shortest: f.search.Shortest,
		Shards: max(f.search.Shards, 1), Shard: f.search.Shard, Found: make([]foundRun, len(f.conditions)),
	}}
	for _, c := range f.conditions {
		k.results.Conditions = append(k.results.Conditions, c.String())
	}
	_, err := os.Stat(f.save)
	switch {
	case f.resume && f.save == "":
		return nil, usageError("-resume needs -save with the file to continue from")
	case f.save == "" || errors.Is(err, os.ErrNotExist):
		return k, nil // -resume in a script works from the first start on
	case !f.resume:
		return nil, usageError("-save %s: the file exists (-resume continues from it)", f.save)
	}
	list, err := readResults(f.save)
	if err != nil {
		return nil, usageError("%v; nothing was changed", err)
	}
	if len(list) != 1 || !list[0].sameSearch(k.results) || list[0].Shard != k.results.Shard {
		return nil, usageError("%s holds the results of another search: %v, shard %d/%d of %d runs in %s; nothing was changed",
			f.save, list[0].Conditions, list[0].Shard, list[0].Shards, list[0].Total, list[0].World)
	}
	k.results = list[0]
	return k, nil
}

// sameSearch reports whether both are results of the same search, though perhaps of other shards.
func (r results) sameSearch(other results) bool {
	return r.World == other.World && r.Total == other.Total && r.Shortest == other.Shortest && r.Shards == other.Shards &&
		slices.Equal(r.Conditions, other.Conditions)
}

// update records a new state of the search. It saves it every few seconds.
func (k *keeper) update(r find.Result, seconds float64) {
	const every = 5 * time.Second
	if time.Since(k.saved) < every {
		return
	}
	k.results.set(r, seconds)
	k.saveOrNote()
}

// saveOrNote saves while the search goes on, because the next save may work again.
func (k *keeper) saveOrNote() {
	err := k.save()
	if err != nil && !k.failed {
		k.note(err)
	}
	k.failed = err != nil
}

// save replaces the file by the newest results. The file is whole at every moment.
func (k *keeper) save() error {
	k.saved = time.Now()
	if k.name == "" {
		return nil
	}
	line, err := k.results.line()
	if err != nil {
		return err
	}
	if _, err := os.Stat(k.name); errors.Is(err, os.ErrNotExist) {
		return createFile(k.name, line)
	}
	return replaceFile(k.name, string(line))
}

// createFile writes a new file, which has its whole content from the first moment on.
func createFile(name string, content []byte) error {
	// Not os.CreateTemp, because only the owner could read that file.
	unfinished := filepath.Join(filepath.Dir(name), "."+filepath.Base(name)+"."+rand.Text())
	err := os.WriteFile(unfinished, content, 0o666)
	if err == nil {
		err = os.Rename(unfinished, name)
	}
	if err != nil {
		_ = os.Remove(unfinished) // It may not exist.
		return fmt.Errorf("%s: %w", name, errors.Unwrap(err))
	}
	return nil
}
