package logs_test

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

func sources(all []log) (list []logs.Source) {
	for _, l := range all {
		list = append(list, logs.Source{Name: l.name, Open: func() (io.Reader, error) { return strings.NewReader(l.text), nil }})
	}
	return list
}

func accounts(t testing.TB, all []log) []*recording.Account {
	t.Helper()
	list, err := logs.Accounts(sources(all))
	require.NoError(t, err)
	return list
}

func TestAccountHoldsAllThatTheLogsSay(t *testing.T) {
	t.Parallel()
	files := sample(t, "leader-killed/*")
	all := accounts(t, files)
	require.Len(t, all, 1)
	a := all[0]
	require.Equal(t, explain(t, read(t, files), logs.Options{}), a.Text)
	require.Equal(t, explain(t, read(t, files), logs.Options{Anonymous: true}), a.Anonymous)
	end := len(a.Recording.Moments) - 1
	require.Equal(t, read(t, files).Recordings(logs.Options{})[0].Moments, a.Recording.Moments[:end])
	require.Equal(t, "The logs end.", a.Recording.Moments[end].Sentence)
	require.Equal(t, a.Recording.Frame(end-1).Nodes, a.Recording.Frame(end).Nodes)
	require.Equal(t, "3 logs, 18 December 2026, UTC", a.Basis)

	i := slices.IndexFunc(a.Report, func(p recording.Passage) bool { return p.Kind == recording.Incident })
	want, err := read(t, files).Script(0, logs.Options{})
	require.NoError(t, err)
	require.Equal(t, want, a.Report[i].Script, "the script repeats the election that ended the incident")
	require.Contains(t, a.Quote(a.Report[i+1].Lines[1]), `"caller":"rafthttp/`, "the line that proves the sentence")
	for _, p := range a.Report {
		for _, l := range p.Lines {
			require.NotEmpty(t, a.Quote(l), "%v", l)
		}
	}
	for i := range a.Recording.Moments {
		for _, l := range a.Recording.Moments[i].Lines {
			require.NotEmpty(t, a.Quote(l), "%v", l)
		}
	}
	require.Empty(t, a.Quote(recording.Line{File: "etcd-1.log", Number: 1_000_000}))
}

// A cluster without trouble has an election to show, too.
func TestAccountOfAHealthyCluster(t *testing.T) {
	t.Parallel()
	a := accounts(t, sample(t, "healthy-start/*"))[0]
	_, err := script.Parse(a.Report[0].Script)
	require.NoError(t, err)
	require.Contains(t, a.Report[0].Script, "expect leader")
}

func TestEncodedAccountsStayTheSame(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"leader-killed", "cut-off-no-prevote-3.6", "member-replaced", "forms", "made-up"} {
		all := accounts(t, sample(t, folder+"/*"))
		bytes := recording.Encode(all)
		again, err := recording.Decode(bytes)
		require.NoError(t, err, folder)
		require.Equal(t, all, again, folder)
		_, err = recording.Decode(bytes[:len(bytes)-1])
		require.ErrorIs(t, err, recording.ErrDamaged)
	}
}

// The logs of all members are often called etcd.log.
func TestSourcesWithTheSameName(t *testing.T) {
	t.Parallel()
	files := sample(t, "leader-killed/*")
	for i := range files {
		files[i].name = "etcd.log"
	}
	a := accounts(t, files)[0]
	text := a.Report.String()
	require.Contains(t, text, "its log ends with no shutdown message or fatal error. [etcd.log (2):82 etcd.log:80]")
	require.Contains(t, a.Quote(recording.Line{File: "etcd.log (2)", Number: 79}), "became leader at term 2")
}

// The lines are quoted, too, if a log was packed a second time.
func TestAccountOfALogThatWasPackedTwice(t *testing.T) {
	t.Parallel()
	files := sample(t, "leader-killed/etcd-1*")
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err := w.Write([]byte(files[0].text))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	once := accounts(t, files)[0]
	require.NotEmpty(t, once.Quotes)
	twice := accounts(t, []log{{"etcd-1.log.gz.gz", packed.String()}})[0]
	require.Equal(t, once.Quotes, twice.Quotes)
}

func TestAccountsOfBrokenFiles(t *testing.T) {
	t.Parallel()
	files := sample(t, "leader-killed/*")
	cut := files[1].text
	files[1].text = cut[:len(cut)/2] // of the packed file
	a := accounts(t, files)[0]
	require.Contains(t, a.Report.String(), "missing from this report: `etcd-2.log: line ")
	require.Contains(t, a.Anonymous, "Part of one log could not be read")
	require.NotContains(t, a.Anonymous, "etcd-2")

	_, err := logs.Accounts(sources([]log{{"notes.txt", "nothing about it"}}))
	require.ErrorIs(t, err, logs.ErrNoRaft)
	gone := errors.New("the file is gone")
	_, err = logs.Accounts([]logs.Source{{Name: "a.log", Open: func() (io.Reader, error) { return nil, gone }}})
	require.ErrorIs(t, err, gone)
}

// Of an endless series of elections, an account keeps the last moments.
func TestAccountOfAVeryLongLog(t *testing.T) {
	suite.FullOnly(t, "analyses more moments than an account keeps")
	t.Parallel()
	files := flapping(60_000, 0)
	whole := read(t, files).Recordings(logs.Options{})[0]
	short := accounts(t, files)[0].Recording
	require.Greater(t, len(whole.Moments), len(short.Moments))
	require.LessOrEqual(t, len(short.Moments), 50_000+len(short.Names))
	want, got := whole.Frame(len(whole.Moments)-1), short.Frame(len(short.Moments)-1)
	require.Equal(t, want.Nodes, got.Nodes)
	for i, n := range short.Frame(len(short.Names)).Nodes {
		require.False(t, n.Unknown.Term, "node %d: its state was known before", i+1)
	}
	_, err := recording.Decode(recording.Encode([]*recording.Account{{Recording: short}}))
	require.NoError(t, err)
}
