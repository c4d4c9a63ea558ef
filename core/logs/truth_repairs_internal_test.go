package logs

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/advice"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/tools/suite"
)

// situation is a folder of real logs, with the repairs that its cluster really needed.
type situation struct {
	folder string
	logs   []trueLog
	ids    []string // of all members that write a log, in the order of the logs
	needs  []need
}

// need is a repair without which a member, or the cluster, could not have worked in some period.
type need struct {
	repair   advice.Repair
	id       string // of the member to replace
	from, to record.Time
}

// restore is a need for which no report has a repair.
const restore advice.Repair = 0

var (
	repairNames = map[string]advice.Repair{"replace": advice.Replace, "restore": restore, "compact": advice.Compact}
	writerID    = regexp.MustCompile(`(?:newRaft|"local-member-id": ?") ?([0-9a-f]{14,16})`)
	removedID   = regexp.MustCompile(`member remove ([0-9a-f]+)`)
	lineStamp   = regexp.MustCompile(`"ts":"[^"]*"`)
)

func readSituations(t *testing.T) (all []*situation) {
	t.Helper()
	byFolder := map[string]*situation{}
	for _, pattern := range []string{"testdata/*/truth.md", "testdata/*/*/truth.md"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, path := range paths {
			if packed, _ := filepath.Glob(filepath.Dir(path) + "/*.log.gz"); len(packed) == 0 || strings.Contains(path, "forms") {
				continue
			}
			s := &situation{folder: strings.TrimPrefix(filepath.Dir(path), "testdata/")}
			s.logs = readTrueLogs(t, s.folder)
			for _, l := range s.logs {
				for _, line := range l.lines {
					if m := writerID.FindStringSubmatch(line.text); m != nil && !slices.Contains(s.ids, m[1]) {
						s.ids = append(s.ids, m[1])
					}
				}
			}
			all, byFolder[s.folder] = append(all, s), s
		}
	}
	text, err := os.ReadFile("testdata/repairs.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			n := need{repair: repairNames[words[1]], id: words[2], from: clockTime(words[3]), to: forever}
			if len(words) > 4 {
				n.to = clockTime(words[4])
			}
			byFolder[words[0]].needs = append(byFolder[words[0]].needs, n)
		}
	}
	return all
}

// part is a cut of one situation.
type part struct {
	*situation
	cut

	end record.Time // the time of its last line
}

func (s *situation) part(seed int, whole bool) part {
	p := part{situation: s, cut: cut{s.logs, "all lines", forever}}
	if !whole {
		p.cut = cutsOf(&truth{logs: s.logs}).Example(seed)
	}
	for _, l := range p.cut.logs {
		p.end = max(p.end, l.lines[len(l.lines)-1].at)
	}
	return p
}

// allows reports whether a step is a part of a repair that the cluster needed when the part ends. Logs show a repair a moment late.
func (p part) allows(s advice.Step) bool {
	needs := func(repair advice.Repair) bool {
		return slices.ContainsFunc(p.needs, func(n need) bool {
			id := removedID.FindStringSubmatch(s.Text)
			return n.repair == repair && n.from <= p.end && p.end <= n.to+startupDelay && (id == nil || repair != advice.Replace || id[1] == n.id)
		})
	}
	isLeftOut := s.Condition == advice.IfOthersLead && needs(restore) // The reader leaves out a step whose condition does not hold.
	return needs(s.Destroys) || isLeftOut
}

// withWarningsOf returns the logs with the warnings of another situation, as if they had come at the same time in the same cluster.
func (p part) withWarningsOf(other part, random *rand.Rand) (all []trueLog) {
	var pairs []string
	for i, id := range other.ids[:min(len(other.ids), len(p.ids))] {
		pairs = append(pairs, id, p.ids[i])
	}
	rename := strings.NewReplacer(pairs...)
	for i, l := range p.cut.logs {
		l.lines = slices.Clone(l.lines)
		for _, line := range other.cut.logs[i%len(other.cut.logs)].lines {
			at := random.IntN(len(l.lines))
			if stamp := lineStamp.FindString(l.lines[at].text); stamp != "" && strings.HasPrefix(line.text, `{"level":"warn"`) {
				line.text = strings.Replace(line.text, `"local-member-id"`, `"id"`, 1) // It would be another log's writer.
				line.text, line.at = rename.Replace(lineStamp.ReplaceAllString(line.text, stamp)), l.lines[at].at
				l.lines = slices.Insert(l.lines, at, line)
			}
		}
		all = append(all, l)
	}
	return all
}

// combine returns the logs of two parts as people might bring them, and the parts whose needs count.
func combine(a, b part, random *rand.Rand) (c cut, parts []part) {
	c, parts = cut{what: fmt.Sprintf("%s (%s) and %s (%s)", a.folder, a.what, b.folder, b.what)}, []part{a, b}
	switch way := random.IntN(4); {
	case way == 0 && len(b.needs) == 0 && len(b.cut.logs) > 0:
		c.what, c.logs, parts = c.what+", in one cluster", a.withWarningsOf(b, random), parts[:1]
	case way == 1:
		c.what, c.logs = c.what+", each merged", slices.Concat(a.merged(random.IntN(2) == 0).logs, b.merged(random.IntN(2) == 0).logs)
		c.logs[1].name = "other/all.log"
	case way == 2:
		c.what, c.logs = c.what+", in the same files", slices.Clone(a.cut.logs)
		for _, l := range b.cut.logs {
			if i := slices.IndexFunc(c.logs, func(other trueLog) bool { return other.name == l.name }); i >= 0 {
				c.logs[i].lines = slices.Concat(c.logs[i].lines, l.lines)
			} else {
				c.logs = append(c.logs, l)
			}
		}
	default:
		c.logs = slices.Concat(a.cut.logs, b.cut.logs)
		for i := range b.cut.logs {
			c.logs[len(a.cut.logs)+i].name = "other/" + b.cut.logs[i].name
		}
	}
	return reorder(c, random), parts
}

// reorder shuffles the files, and turns some round or swaps their halves.
func reorder(c cut, random *rand.Rand) cut {
	random.Shuffle(len(c.logs), func(i, j int) { c.logs[i], c.logs[j] = c.logs[j], c.logs[i] })
	for i, l := range c.logs {
		switch half := len(l.lines) / 2; random.IntN(8) {
		case 0:
			c.logs[i].lines, c.what = slices.Clone(l.lines), c.what+", reversed "+l.name
			slices.Reverse(c.logs[i].lines)
		case 1:
			c.logs[i].lines, c.what = slices.Concat(l.lines[half:], l.lines[:half]), c.what+", swapped "+l.name
		}
	}
	return c
}

var combinationsFlag = flag.Int("combinations", 500, "the number of pairs of situations in TestCombinedLogsGetNoNeedlessRepair")

// failedSeeds are those that have led to a needless repair. A new situation in testdata changes what they combine.
var failedSeeds = []int{
	777, 882, 1267, 1350, 1673, 1890, 2730, 2989, 4345, 4372, 4715, 4766, 4969, 5002, 5465, 5487, 6259, 6986, 7016, 7215, 7694, 7951,
	8565, 8973, 9664,
}

func TestCombinedLogsGetNoNeedlessRepair(t *testing.T) {
	t.Parallel()
	all := readSituations(t)
	needy := slices.DeleteFunc(slices.Clone(all), func(s *situation) bool { return len(s.needs) == 0 })
	count, repairs := *combinationsFlag, 0
	if !suite.IsFull() {
		count /= 16
	}
	seeds := slices.Clone(failedSeeds)
	for seed := range count {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		const secondCut = 10_000 // what the seed of the second part is greater by
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		first := [][]*situation{all, needy}[seed%2]
		a := first[random.IntN(len(first))].part(seed, random.IntN(3) == 0)
		b := all[random.IntN(len(all))].part(seed+secondCut, random.IntN(3) == 0)
		c, parts := combine(a, b, random)
		r := c.read(t)
		for _, d := range r.analyse() {
			v, _ := wording.NewVoice(d, false)
			for _, step := range advice.For(v) {
				if step.Destroys == 0 {
					continue
				}
				if repairs++; !slices.ContainsFunc(partsOf(d, step, parts), func(p part) bool { return p.allows(step) }) {
					t.Errorf("seed %d: %s\nneedless: %s\n\n%s", seed, c.what, step.Text, r.report(d, Options{}))
					break
				}
			}
		}
	}
	require.Greater(t, repairs, count/10, "reports that never advise a repair would pass, too")
}

// partsOf returns the parts that a step is about: those that its cluster has members of. Without members, or for a step that names
// no endpoint and no id, the reader will apply it to whichever cluster the lines came from.
func partsOf(d *analysis.Cluster, step advice.Step, parts []part) []part {
	own := slices.DeleteFunc(slices.Clone(parts), func(p part) bool {
		return !slices.ContainsFunc(d.Members, func(m *analysis.Member) bool { return slices.Contains(p.ids, fmt.Sprintf("%x", m.ID)) })
	})
	if len(own) == 0 || !strings.Contains(step.Text, "--endpoints") && !removedID.MatchString(step.Text) {
		return parts
	}
	return own
}
