package findcmd

import (
	"fmt"
	"strings"

	"glassraft/core/find"
	"glassraft/tools/glassraft/internal/cli"
)

// merge reports the results of several shards as those of one search. If needsAll is set, it returns cli.ErrUndecided for
// an incomplete search that has found nothing.
func (f *findCommand) merge(files []string, needsAll bool) error {
	if len(files) == 0 {
		return cli.UsageError("-merge needs the files that -save has written")
	}
	shards := map[int]shardResults{}
	var first shardResults
	for _, name := range files {
		list, err := readResults(name)
		if err != nil {
			return cli.UsageError("%v", err)
		}
		for _, r := range list {
			if len(shards) == 0 {
				first = r
			}
			if !r.isSameSearch(first) {
				return cli.UsageError("%s and %s hold the results of different searches%s", name, files[0], plainAdvice(r, first))
			}
			if r.Done >= shards[r.Shard].Done {
				shards[r.Shard] = r
			}
		}
	}
	total := f.combineShards(first, shards)
	err := f.report(total)
	if err == nil && needsAll && !total.Finished {
		return cli.ErrUndecided
	}
	return err
}

// plainAdvice returns advice for two shards of which only one has varied runs, and otherwise "".
func plainAdvice(a, b shardResults) string {
	if strings.Contains(a.World, " vary=") == strings.Contains(b.World, " vary=") {
		return ""
	}
	return "; only one of them varies its runs (the other was saved with -plain or by an earlier release: add shards to it with -plain)"
}

// combineShards returns the combined results of all shards. It warns about shards that are missing or unfinished.
func (f *findCommand) combineShards(first shardResults, shards map[int]shardResults) shardResults {
	total := first
	total.Runs, total.Events, total.Seconds, total.Finished = 0, 0, 0, true
	total.Coverage, total.Found = map[string]int{}, make([]foundRun, len(first.Conditions))
	var missing []string
	for shard := range first.Shards {
		r, is := shards[shard]
		if !is {
			missing = append(missing, fmt.Sprintf("%d/%d", shard, first.Shards))
			total.Finished = false
			continue
		}
		if !r.Finished {
			total.Finished = false
			fmt.Fprintf(f.stderr, "note: shard %d/%d is unfinished: it has reached run %d of %d\n", shard, r.Shards, r.Done, r.Total)
		}
		if r.Meanings == "" { // One shard without a mark casts doubt on the whole search.
			total.Meanings = ""
		}
		total.Runs += r.Runs
		total.Events += r.Events
		total.Seconds = max(total.Seconds, r.Seconds) // the shards ran at the same time
		find.Coverage(total.Coverage).Add(r.Coverage)
		for i, each := range r.Found {
			if each.isBetter(total.Found[i], r.Shortest) {
				total.Found[i] = each
			}
		}
	}
	const namedMax = 20
	if more := len(missing) - namedMax; more > 0 {
		missing = append(missing[:namedMax], fmt.Sprintf("and %d more", more))
	}
	if len(missing) > 0 {
		fmt.Fprintf(f.stderr, "note: the results of these shards are missing: %s\n", strings.Join(missing, ", "))
	}
	return total
}
