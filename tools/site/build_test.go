package site_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/stretchr/testify/require"

	"glassraft/tools/site"
	"glassraft/web"
)

const (
	// programSizeMax is the limit for the page's program before compression, about 3 % above its size.
	programSizeMax = 15_600_000

	// startSizeMax is the limit for what index.html loads when it opens, in bytes after compression. Releases are
	// compressed with site.BrotliMax, which takes minutes. With the quality of these tests, the files are startGrowth times
	// as large.
	startSizeMax = 2_400_000

	// quality is low, to keep the tests fast.
	quality = 1

	// startGrowth is the size with that quality divided by the size with site.BrotliMax, measured when the latter was
	// 1,900,726.
	startGrowth = 1.597
)

// built is a finished build.
type built struct {
	dir    string
	report site.Report
}

// name returns the name that a source has in the site.
func (b built) name(t *testing.T, source string) string {
	t.Helper()
	file, found := b.report.Of(source)
	require.True(t, found, source)
	return file.Name
}

// sharedDir is the folder of the shared build; TestMain makes and removes it.
var sharedDir string

// buildOnce builds the site once for all tests that only read it.
var buildOnce = sync.OnceValues(func() (built, error) {
	report, err := build(context.Background(), sharedDir)
	return built{sharedDir, report}, err
})

func build(ctx context.Context, dir string) (site.Report, error) {
	root, err := site.Root(ctx)
	if err != nil {
		return site.Report{}, err
	}
	return site.Build(ctx, dir, site.Options{Root: root, Brotli: quality})
}

func TestMain(m *testing.M) {
	os.Exit(runTests(m))
}

func runTests(m *testing.M) (status int) {
	dir, err := os.MkdirTemp("", "glassraft-site-test-")
	if err != nil {
		panic(err)
	}
	defer func() {
		if err := os.RemoveAll(dir); err != nil {
			panic(err)
		}
	}()
	sharedDir = dir
	return m.Run()
}

func shared(t *testing.T) built {
	t.Helper()
	b, err := buildOnce()
	require.NoError(t, err)
	return b
}

func TestBuildMakesASmallProgram(t *testing.T) {
	t.Parallel()
	b := shared(t)
	program := read(t, b.dir, b.name(t, "glassraft.wasm"))
	require.Less(t, len(program), programSizeMax)
	require.True(t, bytes.HasPrefix(program, []byte("\x00asm\x01\x00\x00\x00")), "not a WebAssembly module")
}

// See startSizeMax.
func TestPageStartsSmall(t *testing.T) {
	t.Parallel()
	b := shared(t)
	require.Less(t, float64(b.report.AtStart().Brotli), startSizeMax*startGrowth)
}

func TestAtStartIsWhatThePageRefersTo(t *testing.T) {
	t.Parallel()
	b := shared(t)
	index := string(read(t, b.dir, "index.html"))
	want, _ := b.report.Of("index.html")
	for _, file := range b.report.Files {
		if strings.Contains(index, `"`+file.Name+`"`) && !slices.Contains([]string{"worker.wasm", "worker/task.js", "offline.js"}, file.Source) {
			want.Raw += file.Raw
			want.Brotli += file.Brotli
			want.Gzip += file.Gzip
		}
	}
	got := b.report.AtStart()
	require.Equal(t, []int{want.Raw, want.Brotli, want.Gzip}, []int{got.Raw, got.Brotli, got.Gzip})
}

// The comments in the page's scripts hold types, which browsers don't need to download.
func TestScriptsHaveNoComments(t *testing.T) {
	t.Parallel()
	b := shared(t)
	built := ""
	for _, file := range b.report.Files {
		if path.Ext(file.Name) == ".js" {
			built += string(read(t, b.dir, file.Name))
		}
	}
	require.NotContains(t, built, "/**")
	scripts, err := fs.Glob(web.Files, "src/*.js")
	require.NoError(t, err)
	require.NotEmpty(t, scripts)
	for _, name := range scripts {
		source, err := web.Files.ReadFile(name)
		require.NoError(t, err)
		require.Contains(t, string(source), "// "+path.Base(name), "every script begins with a comment about its purpose")
		require.NotContains(t, built, "// "+path.Base(name))
	}
}

// Each request delays the start.
func TestPageStartsWithTwoScripts(t *testing.T) {
	t.Parallel()
	b := shared(t)
	require.Equal(t, 2, bytes.Count(read(t, b.dir, "index.html"), []byte("<script")))
	require.Contains(t, string(read(t, b.dir, b.name(t, "boot.js"))), "The Go Authors", "wasm_exec.js keeps its copyright notice")
}

// reference matches an attribute that refers to another file.
var reference = regexp.MustCompile(`\b(?:src|href|data-preload|data-manifest|data-module|data-worker)="([^"]*)"`)

// hashedName matches a name with a hash.
var hashedName = regexp.MustCompile(`^[a-z_]+\.([0-9a-f]{12})\.(css|js|json|svg|wasm)$`)

func TestPagesReferToWhatIsThereByHash(t *testing.T) {
	t.Parallel()
	b := shared(t)
	for _, page := range []string{"index.html", "embed.html"} {
		text := string(read(t, b.dir, page))
		references := reference.FindAllStringSubmatch(text, -1)
		require.GreaterOrEqual(t, len(references), 8)
		for _, found := range references {
			name := hashedName.FindStringSubmatch(found[1])
			require.NotNil(t, name, "%s refers to %s", page, found[1])
			require.Equal(t, sum(read(t, b.dir, found[1]))[:12], name[1])
		}
		for source, attribute := range map[string]string{"glassraft.wasm": "data-module", "worker.wasm": "data-worker"} {
			program, found := b.report.Of(source)
			require.True(t, found)
			require.Contains(t, text, fmt.Sprintf(`%[1]s="%[2]s" %[1]s-bytes="%[3]d" %[1]s-gzip-bytes="%[4]d"`, attribute, program.Name, program.Raw, program.Gzip))
		}
	}
	require.NotContains(t, string(read(t, b.dir, b.name(t, "style.css"))), "url(", "the build doesn't fill in names in the style sheet")
}

// embed.html equals index.html except for its title, its class and a script.
func TestEmbedIsThePage(t *testing.T) {
	t.Parallel()
	b := shared(t)
	dir := b.dir
	index, embed := string(read(t, dir, "index.html")), string(read(t, dir, "embed.html"))
	require.Contains(t, embed, `<body class="embed" `)
	back := strings.NewReplacer(`<script defer src="`+b.name(t, "embed.js")+`"></script>`, "", `<body class="embed" `, "<body ", "<title>Glassraft, embedded</title>", "<title>Glassraft</title>")
	require.Equal(t, index, back.Replace(embed))
}

func sum(text []byte) string {
	hash := sha256.Sum256(text)
	return hex.EncodeToString(hash[:])
}

func TestBuildReportsWhatItWrote(t *testing.T) {
	t.Parallel()
	b := shared(t)
	var names, sources []string
	for _, file := range b.report.Files {
		names = append(names, file.Name)
		sources = append(sources, file.Source)
		require.Len(t, read(t, b.dir, file.Name), file.Raw)
		require.Len(t, read(t, b.dir, file.Name+".br"), file.Brotli)
		require.Len(t, read(t, b.dir, file.Name+".gz"), file.Gzip)
	}
	require.Subset(t, sources, []string{
		"boot.js", "embed.html", "worker.wasm", "glassraft.wasm", "icon.svg", "index.html", "preload.js", "scripts/index.json", "style.css",
	})
	require.IsIncreasing(t, names)
}

func TestBuildCompresses(t *testing.T) {
	t.Parallel()
	b := shared(t)
	for _, file := range b.report.Files {
		raw := read(t, b.dir, file.Name)
		br, err := io.ReadAll(brotli.NewReader(bytes.NewReader(read(t, b.dir, file.Name+".br"))))
		require.NoError(t, err)
		require.True(t, bytes.Equal(raw, br), "%s.br", file.Name)
		reader, err := gzip.NewReader(bytes.NewReader(read(t, b.dir, file.Name+".gz")))
		require.NoError(t, err)
		gz, err := io.ReadAll(reader)
		require.NoError(t, err)
		require.True(t, bytes.Equal(raw, gz), "%s.gz", file.Name)
		require.True(t, reader.ModTime.IsZero(), "%s.gz holds a time", file.Name)
	}
}

func TestBuildTwiceGivesTheSameBytes(t *testing.T) {
	t.Parallel()
	b := shared(t)
	dir := t.TempDir()
	again, err := build(t.Context(), dir)
	require.NoError(t, err)
	require.Equal(t, b.report, again)
	require.Equal(t, filesOf(t, b.dir), filesOf(t, dir))
	for _, name := range filesOf(t, b.dir) {
		require.True(t, bytes.Equal(read(t, b.dir, name), read(t, dir, name)), "%s", name)
	}
}

// filesOf lists the files below a folder.
func filesOf(t *testing.T, dir string) []string {
	t.Helper()
	var names []string
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return err
	}))
	return names
}

func TestBuildWritesOnlyWhatChanged(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first, err := build(t.Context(), dir)
	require.NoError(t, err)
	now := built{dir, first}
	program, script, style := now.name(t, "glassraft.wasm"), now.name(t, "boot.js"), now.name(t, "style.css")
	before := stat(t, dir, program+".br")

	require.NoError(t, os.Remove(filepath.Join(dir, script)))
	require.NoError(t, os.Remove(filepath.Join(dir, style+".gz")))
	second, err := build(t.Context(), dir)
	require.NoError(t, err)
	require.Equal(t, first, second)
	require.True(t, os.SameFile(before, stat(t, dir, program+".br")), "the program was compressed again")
	require.NotEmpty(t, read(t, dir, script))
	require.NotEmpty(t, read(t, dir, style+".gz"))
}

func TestBuildLeavesNoAbsolutePaths(t *testing.T) {
	t.Parallel()
	root, err := site.Root(t.Context())
	require.NoError(t, err)
	b := shared(t)
	for _, source := range []string{"glassraft.wasm", "worker.wasm"} {
		program := read(t, b.dir, b.name(t, source))
		require.False(t, bytes.Contains(program, []byte(root)), "%s names the folder that it was built in", source)
	}
}

func TestBuildRefuses(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name    string
		quality int
		root    string
		want    string
	}{
		{"a quality below the least", -1, ".", "site: brotli quality -1: want 0 to 11"},
		{"a quality above the most", 12, ".", "site: brotli quality 12: want 0 to 11"},
		{"a folder without a module", 1, t.TempDir(), "site: go build"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			_, err := site.Build(t.Context(), t.TempDir(), site.Options{Root: test.root, Brotli: test.quality})
			require.ErrorContains(t, err, test.want)
		})
	}
}

func read(t *testing.T, dir, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	return text
}

func stat(t *testing.T, dir, name string) os.FileInfo {
	t.Helper()
	info, err := os.Stat(filepath.Join(dir, name))
	require.NoError(t, err)
	return info
}
