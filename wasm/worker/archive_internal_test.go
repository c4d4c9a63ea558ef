package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/filekind"
)

// zipOf returns an archive. Its arguments are names and contents in turn.
func zipOf(t testing.TB, members ...string) []byte {
	t.Helper()
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	for i := 0; i < len(members); i += 2 {
		member, err := archive.Create(members[i])
		require.NoError(t, err)
		_, err = io.WriteString(member, members[i+1])
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	return content.Bytes()
}

func TestAnArchiveIsWhatItHolds(t *testing.T) {
	t.Parallel()
	const log, result = `{"level":"info"}`, "# 10:15:30\nglassraft 1\nchallenge Elect S1."
	var many []string
	for i := range membersReadMax {
		many = append(many, fmt.Sprint(i, ".yaml"), "kind: Pod")
	}
	document := string(zipOf(t, "[Content_Types].xml", "", "docProps/core.xml", "2024-01-01T16:06:15Z"))
	for name, row := range map[string]struct {
		archive []byte
		want    filekind.Kind
	}{
		"logs":                   {zipOf(t, "logs/", "", "logs/a.txt", log), filekind.Log},
		"logs and a script":      {zipOf(t, "a.txt", log, "again.txt", "glassraft 1"), filekind.Log},
		"a log after many files": {zipOf(t, append(many, "etcd.log", log)...), filekind.Log},
		"a text with times":      {zipOf(t, "host.txt", "Jan 1 16:06:15 kernel"), filekind.Timestamped},
		"a result and a log":     {zipOf(t, "a.log", log, "b.txt", result), filekind.Results},
		"a link":                 {zipOf(t, "a/text.html", "#result1.300.Ab"), filekind.Results},
		"a document":             {[]byte(document), filekind.Document},
		"students' documents":    {zipOf(t, "a.docx", document, "b.txt", "sent at 10:15:30"), filekind.Document},
		"a damaged archive":      {zipOf(t, "a.log", log)[:40], filekind.Document},
	} {
		require.Equal(t, row.want, kindOfZip(bytes.NewReader(row.archive), int64(len(row.archive))), name)
	}
}

func FuzzAnArchiveIsUnpackedOnlyOnce(f *testing.F) {
	f.Add(zipOf(f, "a.zip", string(zipOf(f, "a.log", "x"))))
	f.Fuzz(func(t *testing.T, archive []byte) {
		require.NotEqual(t, filekind.Zip, kindOfZip(bytes.NewReader(archive), int64(len(archive))))
	})
}
