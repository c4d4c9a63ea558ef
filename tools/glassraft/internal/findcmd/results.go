package findcmd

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
	"regexp"
	"slices"
	"time"

	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// shardResults is the saved state of one shard of a search. A file holds one line of JSON for each shard.
type shardResults struct {
	Version int `json:"glassraftFind"` // version of the file format; must equal resultsVersion
	// Meanings is the script.Meanings of the search, as text. Releases up to 1.7 didn't save it.
	Meanings string `json:"meanings,omitempty"`
	// These fields identify the search. Results can only be merged if all of them are equal.
	World      string   `json:"world"`
	Conditions []string `json:"conditions"`
	Total      int      `json:"total"` // runs of all shards together
	Shortest   bool     `json:"shortest,omitempty"`
	Shards     int      `json:"shards"`

	Shard    int            `json:"shard"`
	Done     int            `json:"done"` // the shard has completed all its runs up to this number
	Finished bool           `json:"over"` // the search of this shard has ended
	Runs     int            `json:"runs"`
	Events   int            `json:"events"`
	Seconds  float64        `json:"seconds"`
	Coverage map[string]int `json:"coverage"` // number of runs in which each situation occurred
	Found    []foundRun     `json:"found"`    // the run found for each of the Conditions

	Checksum string `json:"crc32"` // CRC-32 of the JSON line, computed with this field empty
}

const resultsVersion = 1

// resultsBytesMax is the maximum size of a results file. A line has a few kilobytes, plus the events of the script after -from.
const resultsBytesMax = 128 << 20

// foundRun is a run in which a condition held.
type foundRun struct {
	Seed   uint64 `json:"seed"`             // the run's seed; 0 if no run was found
	Events int    `json:"events"`           // number of events until the condition held
	Script string `json:"script,omitempty"` // the shrunk run
	// Panic is true if the condition asks for any violation and has not held, but a node panicked in this run.
	Panic bool `json:"panic,omitempty"`

	meanings script.Meanings // of Script
}

// isBetter is like find.Found.Better, but a run in which the condition held beats one that only panicked.
func (r foundRun) isBetter(than foundRun, shortest bool) bool {
	if r.Seed != 0 && than.Seed != 0 && r.Panic != than.Panic {
		return than.Panic
	}
	return r.toFound().Better(than.toFound(), shortest)
}

func (r foundRun) toFound() find.Found { return find.Found{Seed: r.Seed, Events: r.Events} }

// progress returns the progress from which find.Search.Run resumes.
func (r shardResults) progress() find.Result {
	from := find.Result{Done: r.Done, Runs: r.Runs, Events: r.Events, Coverage: r.Coverage}
	if from.Coverage != nil {
		for _, each := range r.Found {
			found := each.toFound()
			if each.Panic { // The search for the condition itself goes on.
				from.Panicked, found = found, find.Found{}
			}
			from.Found = append(from.Found, found)
		}
	}
	return from
}

func (r *shardResults) setProgress(from find.Result, seconds float64) {
	r.Done, r.Runs, r.Events, r.Coverage, r.Seconds = from.Done, from.Runs, from.Events, from.Coverage, seconds
	for i, each := range from.Found {
		isPanic := each.Seed == 0 && from.Panicked.Seed != 0 && extendsToPanics(r.Conditions[i])
		if isPanic {
			each = from.Panicked
		}
		if r.Found[i].Seed != each.Seed {
			r.Found[i] = foundRun{Seed: each.Seed, Events: each.Events, Panic: isPanic}
		}
	}
}

// marshalLine returns the results as a line of JSON.
func (r shardResults) marshalLine() ([]byte, error) {
	r.Checksum = ""
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	r.Checksum = fmt.Sprintf("%08x", crc32.ChecksumIEEE(text))
	text, err = json.Marshal(r)
	return append(text, '\n'), err
}

// readResults reads and validates a file of results. Its errors include the line number.
func readResults(name string) ([]shardResults, error) {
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
		return nil, fmt.Errorf("%s: too large for the results of a search (the limit is %d MiB; give each shard a file of its own)", name, resultsBytesMax>>20)
	}
	var list []shardResults
	for line := range bytes.SplitSeq(bytes.TrimSuffix(text, []byte("\n")), []byte("\n")) {
		i := len(list)
		var r shardResults
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("%s:%d: damaged results: %w", name, i+1, err)
		}
		if r.Version != resultsVersion {
			return nil, fmt.Errorf("%s:%d: the results have version %d, but this program only reads version %d", name, i+1, r.Version, resultsVersion)
		}
		again, err := r.marshalLine()
		if err != nil || !bytes.Equal(bytes.TrimSuffix(again, []byte("\n")), line) {
			return nil, fmt.Errorf("%s:%d: damaged results: the checksum is not %s", name, i+1, r.Checksum)
		}
		if !r.isConsistent() {
			return nil, fmt.Errorf("%s:%d: damaged results: their numbers contradict each other", name, i+1)
		}
		m, err := script.ParseMeanings(r.Meanings)
		if err != nil {
			return nil, fmt.Errorf("%s:%d: meanings: %w", name, i+1, err)
		}
		for j := range r.Found {
			r.Found[j].meanings = m.Candidates()[0]
		}
		list = append(list, r)
	}
	return list, nil
}

// isConsistent reports whether the counters are consistent with each other. The checksum alone only detects accidental damage.
func (r shardResults) isConsistent() bool {
	validShard := 0 <= r.Shard && r.Shard < r.Shards && r.Shards <= shardsMax
	validCounts := 0 <= r.Runs && r.Runs <= r.Done && r.Events >= 0
	return validShard && validCounts && len(r.Found) == len(r.Conditions)
}

// checkpointer saves the results of a running search periodically, so that it can be resumed.
type checkpointer struct {
	file    string // path of the results file; "" if results are not saved
	results shardResults
	savedAt time.Time
	warn    func(error) // tells the user that a save during the search has failed
	failed  bool        // the last save failed, and the user has been warned
}

// newCheckpointer returns the checkpointer for this search. With -resume, it loads the saved results.
func (f *findCommand) newCheckpointer() (*checkpointer, error) {
	k := &checkpointer{file: f.saveFile, savedAt: time.Now(), results: shardResults{
		Version: resultsVersion, Meanings: script.MeaningsToday.String(),
		World: f.world.String(), Total: f.search.Runs, Shortest: f.search.Shortest,
		Shards: max(f.search.Shards, 1), Shard: f.search.Shard, Found: make([]foundRun, len(f.conditions)),
	}}
	for _, c := range f.conditions {
		k.results.Conditions = append(k.results.Conditions, c.String())
	}
	_, err := os.Stat(f.saveFile)
	switch {
	case f.resume && f.saveFile == "":
		return nil, cli.UsageError("-resume needs -save with the file to continue from")
	case f.saveFile == "" || errors.Is(err, os.ErrNotExist):
		return k, nil // A batch job can pass -resume on its first start, too.
	case !f.resume:
		return nil, cli.UsageError("%s already exists; add -resume to continue that search, or give -save another file", f.saveFile)
	}
	list, err := readResults(f.saveFile)
	if err != nil {
		return nil, cli.UsageError("%v; nothing was changed", err)
	}
	for i := range list[0].Conditions {
		if err := list[0].doubt(i); err != nil {
			return nil, cli.UsageError("%s: %v; start it again with a new file, or use -merge to see what it has found", f.saveFile, err)
		}
	}
	for _, earlier := range earlierWorlds(f.world) { // A search of an earlier release continues with its own runs.
		if list[0].World == earlier.String() {
			f.world, k.results.World = earlier, list[0].World
		}
	}
	isSameVersion := list[0].World == k.results.World // A shard continues only with the runs that it began with.
	isSameShard := list[0].isSameSearch(k.results) && isSameVersion && list[0].Shard == k.results.Shard
	if len(list) != 1 || !isSameShard {
		return nil, cli.UsageError("%s holds the results of another search: %v, shard %d/%d of %d runs in %s; nothing was changed",
			f.saveFile, list[0].Conditions, list[0].Shard, list[0].Shards, list[0].Total, list[0].World)
	}
	k.results = list[0]
	return k, nil
}

// isSameSearch reports whether both are results of the same search, though perhaps of other shards.
func (r shardResults) isSameSearch(other shardResults) bool {
	sameRuns := withoutVersion(r.World) == withoutVersion(other.World) && r.Total == other.Total && r.Shards == other.Shards
	sameGoals := r.Shortest == other.Shortest && slices.Equal(r.Conditions, other.Conditions)
	return sameRuns && sameGoals
}

var varyVersion = regexp.MustCompile(` vary=\d+ `)

// withoutVersion returns the text of a world without the version of its varied runs. Shards of different versions have other runs, but
// search for the same thing with the same settings, so their results add up.
func withoutVersion(world string) string { return varyVersion.ReplaceAllString(world, " vary ") }

// update records a new state of the search. It saves it every few seconds.
func (k *checkpointer) update(r find.Result, seconds float64) {
	const every = 5 * time.Second
	if time.Since(k.savedAt) < every {
		return
	}
	k.results.setProgress(r, seconds)
	k.saveOrWarn()
}

// saveOrWarn saves the results. A failure only causes a warning, because the next attempt may succeed.
func (k *checkpointer) saveOrWarn() {
	err := k.save()
	if err != nil && !k.failed {
		k.warn(err)
	}
	k.failed = err != nil
}

// save writes the current results to the file atomically.
func (k *checkpointer) save() error {
	k.savedAt = time.Now()
	if k.file == "" {
		return nil
	}
	line, err := k.results.marshalLine()
	if err != nil {
		return err
	}
	if _, err := os.Stat(k.file); errors.Is(err, os.ErrNotExist) {
		return createFile(k.file, line)
	}
	return cli.ReplaceFile(k.file, string(line))
}

// createFile creates a file atomically: it writes a temporary file and renames it.
func createFile(name string, content []byte) error {
	// Avoid os.CreateTemp, whose files only the owner can read.
	unfinished := filepath.Join(filepath.Dir(name), "."+filepath.Base(name)+"."+rand.Text())
	err := os.WriteFile(unfinished, content, 0o666)
	if err == nil {
		err = os.Rename(unfinished, name)
	}
	if err != nil {
		_ = os.Remove(unfinished) // Ignore the error: the temporary file may not exist.
		return fmt.Errorf("%s: %w", name, errors.Unwrap(err))
	}
	return nil
}
