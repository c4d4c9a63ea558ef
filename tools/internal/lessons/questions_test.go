package lessons_test

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/tools/internal/translation"
	"glassraft/wasm/mode/course/ask"
	"glassraft/web"
)

var queriesFile = flag.String("queries", "testdata/queries.tsv", "score this `file`: on each line a query, a tab, and the right lessons with commas")

func writtenQuestions(t testing.TB) []web.Question {
	list, err := web.Questions()
	require.NoError(t, err)
	return list
}

// The tests of tools/site check that each ID is unique, and that each step or section exists.
func TestEachLessonHasAQuestionWithAShortAnswer(t *testing.T) {
	t.Parallel()
	sentenceEnd := regexp.MustCompile(`[.?!][”")]?( |$)`)
	asked := map[string]bool{"quiz": true}
	for _, q := range writtenQuestions(t) {
		asked[q.Lesson] = true
		require.Regexp(t, `^[a-z0-9-]+$`, q.ID)
		require.LessOrEqual(t, len(sentenceEnd.FindAllString(q.Answer, -1)), 3, q.ID)
	}
	for _, l := range web.Lessons() {
		require.True(t, asked[l.Name], "web/questions.txt has no question for %s", l.Name)
	}
}

func TestNoQuestionOpensMidThought(t *testing.T) {
	t.Parallel()
	continues := regexp.MustCompile(`^(So|But|And|Then|That|Meanwhile|Only now|All this|The same)\b`)
	midThought := map[string]bool{}
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		steps, isReply := file.StepNames(), false
		for _, c := range file.Commands {
			switch a := c.Action.(type) {
			case script.Say:
				midThought[l.Name+"."+steps[0]] = isReply || continues.MatchString(a.Text)
				steps, isReply = steps[1:], false
			case script.Ask:
				midThought[l.Name+"."+steps[0]] = continues.MatchString(a.Question)
				steps, isReply = steps[1:], true
			}
		}
	}
	var found []string
	for _, q := range writtenQuestions(t) {
		if midThought[q.Lesson+"."+q.Anchor] {
			found = append(found, q.ID)
		}
	}
	require.Equal(t, []string{"heartbeats"}, found, "these questions open at a step that continues the previous one; choose another step")
}

// searchCourse returns a function that lists the lessons for a query, on the Chinese page if the query is Chinese. It sets the
// language of the whole program, so its test can't be parallel.
func searchCourse(t *testing.T) func(query string) []string {
	catalogues, _ := translation.Catalogues(os.DirFS("../../../web")) // Another test reports the faults.
	indexes := map[string]*ask.Index{}
	return func(query string) (names []string) {
		language := "en"
		if regexp.MustCompile(`\p{Han}`).MatchString(query) {
			language = "zh-Hans"
		}
		say.Use(catalogues[language])
		defer say.Use(nil)
		if indexes[language] == nil {
			indexes[language] = ask.NewIndex(web.Lessons(), writtenQuestions(t))
			indexes[language].Build(nil)
		}
		for _, r := range indexes[language].Search(query) {
			names = append(names, r.Lesson+r.Page)
		}
		return names
	}
}

func TestQueriesFindTheirLessons(t *testing.T) {
	text, err := os.ReadFile(*queriesFile)
	require.NoError(t, err)
	search := searchCourse(t)
	byRank, total := make([]int, 6), 0 // Rank 0 means not found.
	for line := range strings.Lines(string(text)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		if len(fields) < 2 || fields[1] == "none" {
			continue
		}
		found, right := search(fields[0]), strings.Fields(strings.ReplaceAll(fields[1], ",", " "))
		rank := 1 + slices.IndexFunc(found, func(name string) bool { return slices.Contains(right, name) })
		if rank == 0 {
			t.Logf("%q finds %v, not %v", fields[0], found, right)
		}
		byRank[rank]++
		total++
	}
	t.Logf("%d of %d are among the first five; by rank: %v", total-byRank[0], total, byRank[1:])
	require.Positive(t, total)
	require.LessOrEqual(t, byRank[0], total/5)
}

func TestWordsFindTheirLessons(t *testing.T) {
	search := searchCourse(t)
	for query, want := range map[string]string{
		"split brain?": "two-leaders", "snap": "snapshot", "5.4.2": "figure-8-overwritten", "MaxInflightMsgs": "slow-follower",
		"Porcupine": "histories", "读": "read-index", "区块链": "three-copies",
	} {
		require.Contains(t, search(query), want, query)
	}
	require.Len(t, search("leader"), 5)
	require.Empty(t, search("stabilize"))
}

func TestQuestionsAboutThePictureFindTheSymbolsFirst(t *testing.T) {
	search := searchCourse(t)
	for _, query := range []string{
		"what do the colours mean", "colors", "what are the dots", "what is the ring around a node", "what do the arrows mean", "颜色是什么意思",
	} {
		require.Zero(t, slices.Index(search(query), "picture"), query)
	}
}

func TestTypedQuestionsFindTheirAnswersFirst(t *testing.T) {
	index := ask.NewIndex(web.Lessons(), writtenQuestions(t))
	index.Build(nil)
	for _, row := range []struct{ query, id, answer string }{
		{"can commitIndex decrease?", "commit-index-decrease", "Not while the node runs"},
		{"can a follower that has already voted become a candidate?", "reset-election-timer", "can still time out"},
		{"duplicate vote response counted twice", "vote-twice", "counts voters, not messages"},
		{"can a pre-vote be counted as a real vote?", "prevote", "never counts as a vote"},
		{"do uncommitted entries count in an election", "uncommitted-in-election", "committed or not"},
		{"does the commit index matter when voting", "uncommitted-in-election", "plays no part"},
		{"does RequestVote carry the last log index or the last committed index", "uncommitted-in-election", "last entry"},
		{"what is a witness?", "witness", "no such role"},
		{"arbiter", "witness", "no such role"},
		{"tie-breaker", "witness", "no such role"},
		{"does a term have a fixed length", "term", "no time limit"},
		{"can a leader stay leader forever", "term", "no time limit"},
		{"when does a term end", "term", "no time limit"},
		{"rolling restart", "rolling-restart", "one node at a time"},
		{"how do I upgrade all nodes", "rolling-restart", "one node at a time"},
		{"graceful", "maintenance", "Transfer leadership"},
		{"graceful shutdown", "maintenance", "Transfer leadership"},
		{"does a slow disk cause elections", "slow-disk", "heartbeats"},
		{"what if a follower's disk is slow", "slow-disk", "majority"},
		{"the leader's disk hangs but its heartbeats go on", "hung-disk", "heartbeats"},
		{"what if the leader can't write to its disk", "hung-disk", "heartbeats"},
		{"downtime", "downtime", "election timeout"},
		{"is there downtime when a follower crashes", "downtime", "election timeout"},
	} {
		t.Run(row.query, func(t *testing.T) {
			found := index.Search(row.query)
			require.NotEmpty(t, found)
			require.Equal(t, row.id, found[0].ID)
			require.Contains(t, found[0].Answer, row.answer)
		})
	}
}

func BenchmarkAsk(b *testing.B) {
	lessons, questions := web.Lessons(), writtenQuestions(b)
	b.Run("index", func(b *testing.B) {
		for b.Loop() {
			ask.NewIndex(lessons, questions).Build(nil)
		}
	})
	b.Run("search", func(b *testing.B) {
		index := ask.NewIndex(lessons, questions)
		index.Build(nil)
		for b.Loop() {
			index.Search("can a cut-off leader still commit?")
		}
	})
}
