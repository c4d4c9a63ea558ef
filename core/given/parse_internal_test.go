package given

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var spellings = []string{
	"Leader: [1:T1][2:T1][3:T2]\nFollower: [1:T1][2:T3]",
	"(1,1) (1,2) (2,3) / (1,1) (3,2) / -",
	"S1 [1:add][1:cmp][2:ret]\nS2 [1:add][3:mov]",
	"[{term: 1, i: 1}, {term: 1, i: 2}, {term: 2, i: 3}]\n[{term: 1, i: 1}, {term: 3, i: 2}]",
	"T1 T1 T2\nT1 T3",
	"1:1 2:1 3:2\n1:1 2:3",
	"S1: 1 1 2   S2: 1 3   S3: -",
	"(a) 1 1 2 (b) 1 3",
	"Leader: T1 T1 T2, Follower 1: T1 T3",
	"A: [1, x: 5] [1, y: 6] [2, x: 7] B: [1, x: 5] [3, y: 8]",
	"1 1 2 / 1 3 / -",
	"1 1 2/1 3/",
	"S1 (term 2): 1 1 2 / S2: 1 3",
	"\ufeff1 1 2\r\n\r\n1 3\r\n—\r\n",
	"S1: 1,1,2\nS2: 1, 3\nS3:",
	"s1 = [1, 1, 2]; s2 = [1, 3]; s3 = []",
	"S1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
	"S1,1,1,2\nS2,1,3,\nS3,,,",
	"(a) 1 1 2\n(b)1 3\nc) -",
	"0: (1 1 2)\n1: {1 3}",
	"节点一：【１，１，２】；节点二：1、3。",
	"Leader for term 8: 1 1 2\n（a）　1　3",
	"1 1 2\n1 3 _\n- - -",
	"[[1,1,2],[1,3]]",
	"[\n  [1, 1, 2],\n  [1, 3],\n  [],\n]",
	"[1] [1] [2]\n[1][3]",
	"|1|1|2|\n|1|3|\n|-|",
	"- 1 1 2\n- 1 3\n- -",
	"1. **S1:** `1 1 2`\n2. **S2:** `1 3`",
	"```text\r\n1 1 2 / 1 3\r\n```",
	"| Node | Log |\n|:-|-|\n| S1 | [1, 1, 2] |\n| S2 | 1 3 |\n| S3 | |",
	"| | 1 | 2 | 3 |\n|---|---|---|---|\n| (a) | 1 | 1 | 2 |\n| (b) | 1 | 3 | |",
	"| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | 3 | |",
	"Node | 1 | 2 | 3\n--- | --- | --- | ---\nS1 | 1 | 1 | 2\nS2 | 1 | 3 |",
	"Server | 1 | 2 | 3\n--- | --- | --- | ---\nServer 1 | 1 | 1 | 2\nServer 2 | 1 | 3 |",
	"| Node | 1 | 2 | 3 |\n|---|---|---|---|\n| 2 | 1 | 3 | |\n| 1 | 1 | 1 | 2 |",
	"Node,1,2,3\nS1,1,1,2\nS2,1,3,",
	",1,2,3\nS1,1,1,2\nS2,1,3,",
	"Leader: 1 1 2 / FollowerB: 1 3 / Learner: -",
	"log index 1 2 3\n1 1 2\n1 3",
	"    1 2 3\nS1: 1 1 2\nS2: 1 3",
	"Leader:\t1 1 2\nS2:\t\t1 3",
	"Leader: 1 1 2 / S3: - / S2: 1 3",
	"L: 1 1 2 / F1: 1 3 / F2:",
	"Term 8 leader: 1 1 2 / S2: 1 3 / S3: -",
	"Alice (leader): 1 1 2 / Bob: 1 3 / Carol (follower): -",
	"Node 3: - / Node 1: 1 1 2 / Node 2: 1 3",
	"east-1: 1 1 2 / west-1: 1 3",
	"us-east-1: 1 1 2 / us-east-2: 1 3 / eu-west-1: -",
	"node-2: 1 3 / node-1: 1 1 2",
	"1) S1: 1 1 2\n2) S2: 1 3",
	"S2's log: 1 3 / S1's log: 1 1 2",
	"etcd-production-cluster-node-1: 1 1 2 / etcd-production-cluster-node-2: 1 3",
}

func TestFormsAreReadOrRefusedWithTheirCause(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile("testdata/forms.tsv")
	require.NoError(t, err)
	for _, line := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		fields := strings.Split(line, "\t")
		t.Run(fields[0], func(t *testing.T) {
			t.Parallel()
			text, err := strconv.Unquote(fields[1])
			require.NoError(t, err)
			q, err := Parse(text, 0)
			if fields[2] == "refused" {
				require.ErrorContains(t, err, fields[3])
				return
			}
			require.NoError(t, err)
			require.Equal(t, "[["+strings.ReplaceAll(fields[3], "/", "] [")+"]]", fmt.Sprintf("%d", q.Logs))
		})
	}
}

func TestAngleBracketsAreReadAsParentheses(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile("testdata/forms.tsv")
	require.NoError(t, err)
	texts := slices.Clone(spellings)
	for line := range strings.Lines(string(table)) {
		if text, err := strconv.Unquote(strings.Split(line, "\t")[1]); err == nil {
			texts = append(texts, text)
		}
	}
	angled := strings.NewReplacer("(", "<", ")", ">").Replace
	for _, text := range texts {
		if strings.Count(text, "(") != strings.Count(text, ")") { // A lone ")" marks an item of a list.
			continue
		}
		want, wantErr := Parse(text, 0)
		have, err := Parse(angled(text), 0)
		require.Equal(t, want.Logs, have.Logs, text)
		require.Equal(t, angled(fmt.Sprint(wantErr)), angled(fmt.Sprint(err)))
	}
}

func TestALogThatCountsUpwardsIsNoHeader(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"1 2\n1", "|1|2|\n+--+--+\n|1|", "A (commitIndex 1): 1 2\nB: 1", "Leader: 1 2\nS2: 1"} {
		require.Equal(t, []Log{{1, 2}, {1}, nil}, parsed(t, text, 0).Logs, text)
	}
}

func TestALineThatIsNoLogIsNamed(t *testing.T) {
	t.Parallel()
	for _, labels := range []string{"S1 S2 S3", "N0 N1", "(a) (b) (c)", "Alice Bob Carol", "Leader S2 S3", "L F1 F2", "node-1 node-2"} {
		logs := strings.ReplaceAll(labels+" ", " ", ": 1 1\n")
		parsed(t, logs, 0)
		for _, line := range []string{"Logs", "Logs:", "Figure 7:", "Leader election:", "term = 3", "n = 5", "Note: 3", "Terms: 1 2 3", "Majority: 2", "Lab-3:", "Dave, Erin: 1", "leaderCommit: 2", "nextIndex: 3 3", "Followers: 1"} {
			for _, text := range []string{line + "\n" + logs, logs + line} {
				_, err := Parse(text, 0)
				require.ErrorContains(t, err, "“"+strings.Split(line, ":")[0], text)
			}
		}
	}
}

func TestParseReadsEveryNotation(t *testing.T) {
	t.Parallel()
	for _, text := range spellings {
		q, err := Parse(text, 0)
		require.NoError(t, err, text)
		require.Equal(t, []Log{{1, 1, 2}, {1, 3}, nil}, q.Logs, text)
	}
}

func TestALetterDoesNotDecideWhatIsRead(t *testing.T) {
	t.Parallel()
	for _, form := range []string{
		"1:?1 1:?2 2:?3 / 1:?1",
		"[1:?=1] [1:?=2] [2:?=3] / [1:?=1]",
		"?: (1,a) (1,b) (2,c) / A: (1,a)",
		"? (1,a) (1,b) (2,c) / A (1,a)",
		"A: 1 1 2 ?: 1",
		"Node ?: 1 1 2 Node A: 1",
		"?1: 1 1 2 / ?2: 1",
	} {
		for _, letter := range "bcdefghijklmnopqrstuvwxyzFILT" {
			text := strings.ReplaceAll(form, "?", string(letter))
			if strings.Contains(strings.ToLower(text), ":t1") { // t1 is a term.
				continue
			}
			q, err := Parse(text, 0)
			require.NoError(t, err, text)
			require.Equal(t, []Log{{1, 1, 2}, {1}, nil}, q.Logs, text)
		}
	}
}

func TestSlashesNeedNoSpaces(t *testing.T) {
	t.Parallel()
	for text, logs := range map[string]int{"1 2/1 2/1/1/1": 5, "1 2/1 2/1 3": 3, "1 2 3/1 2/1": 3, "1/1": 2, "1/1,2/1": 3} {
		require.Equal(t, logs, parsed(t, text, 0).Typed, text)
	}
}

func TestParseSaysHowToWriteIt(t *testing.T) {
	t.Parallel()
	for text, advice := range map[string]string{
		" \n":                         "such as 1 1 2",
		"111445566":                   "put spaces between them",
		"1/1 2/1 3/2":                 "write only the terms",
		"S1: 1 / S2: 1 / Sum: 2 2":    "“Sum: 2 2” doesn't fit",
		"S1: 1 / s1 (leader): 1":      "Two logs have the label",
		"| |1|\n|1|1|":                "empty cell",
		"Index|1|2\n1|1|1\n2|1|1":     "above labelled logs",
		"S1: 1 / S2: 1 / S5: 1":       "one line for each node",
		"S1: 1 / S2: 1 / S3-S5: 1":    "one line for each node",
		"Node 1: 1 / Node 3: 1":       "S2 is missing",
		"a: 1 / S2 to S3: 1":          "one line for each node",
		"1 1\n---\n1":                 "“---” is not a term",
		"1 1\n___\n1":                 "“___” is not a term",
		"1 100":                       "above the highest term, 99",
		"10 11 12\nS1: 3\nS2: 3 3 4":  "“10 11 12”, but must begin at 1. Add",
		"Index: 4 5\nS1: 3 3":         "must begin at 1",
		"1 / 1 2 x":                   "Log 2: “x” is not a term",
		"1:1 3:1":                     "counts 1, 2, 3 in every log",
		"1 1 x=3":                     "“x=3” is not a term",
		"Server 1 1 2":                "with a label as",
		"1 - 2":                       "“-” is not a term",
		"0 1 1":                       "Terms begin at 1",
		"1 2, 1 3":                    "each log on its own line",
		"S1: [[1,2],[1,3]]":           "must begin at 1",
		"(1) 1 2":                     "Write only terms",
		"1\t\t2":                      "empty cell",
		"1 / / 2":                     "write - for an empty log",
		"1;1;2\n1;3":                  "one log on each line",
		"S1: 1\nS1: 2":                "Two logs have the label “S1”",
		strings.Repeat("1/", 10):      "the limit is 9",
		strings.Repeat("1 ", 41):      "the limit is 40",
		strings.Repeat("1 ", 100_000): "too long",
	} {
		_, err := Parse(text, 0)
		require.ErrorContains(t, err, advice, text)
	}
	for _, nodes := range []int{-1, 1, 10} {
		_, err := Parse("1 / 1", nodes)
		require.ErrorContains(t, err, "at least 2 and at most 9 nodes")
	}
}

func TestParseNotesWhatMayBeMeantDifferently(t *testing.T) {
	t.Parallel()
	for text, note := range map[string]string{
		"S0: 1 / S1: 1":         "^Here, S1 is “S0” and S2 is “S1”.$",
		"1 2 3\n1 1 2":          "^The first row counts as a log",
		"1 1 1\n2 1 1":          "^The first column counts as terms",
		"Leader: 2 / S1: 1 1":   "“Leader: 2” counts as a log",
		"Ann: 1 1 / Marks: 3":   "“Marks: 3” counts as a log",
		"(1,1) (1,2)":           "^“.1,2.” is read as term 1 at index 2.$",
		"[2:a][2:b] / [2:a]":    "term 2 at index 2. The run doesn't use the commands.$",
		"1:1 2:1 3:2 / 1:1 2:1": "^“3:2” is read as term 2 at index 3.$",
		"S1: 1 2 3 / S2: 1":     "^The numbers count as terms",
		"11 / 12":               "^11 counts as one term",
		"S1: 1 2 3 / S2: 11 12": "^$",
	} {
		require.Regexp(t, note, strings.Join(parsed(t, text, 0).Notes, " "))
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range spellings {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		q, err := Parse(text, 0)
		if err != nil {
			return
		}
		var plain strings.Builder
		for _, log := range q.Logs {
			fmt.Fprintf(&plain, "%d\n", log)
		}
		withGaps := strings.NewReplacer("[0", "[_", " 0", " _").Replace(plain.String())
		require.Equal(t, q.Logs, parsed(t, withGaps, 0).Logs)
		decided, _ := q.decide()
		played := answerTo(t, q)
		require.Equal(t, decided.Verdict, played.Verdict, played.Sentence)
	})
}
