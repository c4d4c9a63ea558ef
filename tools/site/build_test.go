package site_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site"
	"glassraft/tools/site/internal/filetest"
	"glassraft/tools/site/serve"
	"glassraft/tools/site/sitetest"
	"glassraft/web"
)

// startSizeMax is the limit for what index.html loads when it opens, in bytes after gzip's fastest level. It is an alarm for a large
// dependency that gets into the page by accident. If the page has grown on purpose, set it 10% above the new size: don't bend code for it.
const startSizeMax = 8_330_000

func TestMain(m *testing.M) { sitetest.Main(m) }

func TestBuildMakesAWebAssemblyModule(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	program := b.Read(t, "glassraft.wasm")
	require.True(t, bytes.HasPrefix(program, []byte("\x00asm\x01\x00\x00\x00")), "not a WebAssembly module")
}

func TestOnlyTheSourceTabHasTheTracedCopy(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	unmodified := regexp.MustCompile(`go\.etcd\.io/raft/v3@v[\w.+-]+/raft\.go`)
	for source, isTraced := range map[string]bool{"glassraft.wasm": false, "worker.wasm": false, "source.wasm": true} {
		program := b.Read(t, source)
		require.Equal(t, isTraced, bytes.Contains(program, []byte("glassraft/wasm/source/probe.")), source)
		require.Equal(t, isTraced, bytes.Contains(program, []byte(".traced-raft")), source)
		require.True(t, isTraced || unmodified.Match(program), source)
	}
}

func TestPageStartsSmall(t *testing.T) {
	t.Parallel()
	report := sitetest.Shared(t).Report
	require.Equal(t, site.BrotliQuick, report.Brotli, "the limit is for a site built with -brotli 1")
	require.Less(t, report.AtStart().Gzip, startSizeMax)
}

func TestAtStartIsWhatThePageRefersTo(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	index := string(filetest.Read(t, b.Dir, "index.html"))
	want, _ := b.Report.Of("index.html")
	later := []string{"worker.wasm", "worker/task.js", "offline.js", "source.wasm", "worker/source.js", "source.css", "page.png", "questions.html"}
	later = append(later, lists...)
	require.Regexp(t, `src="page\.\w+\.png"[^>]* loading="lazy"`, index)
	for _, file := range b.Report.Files {
		if strings.Contains(index, `"`+file.Name+`"`) && !slices.Contains(later, file.Source) {
			want.Raw += file.Raw
			want.Brotli += file.Brotli
			want.Gzip += file.Gzip
		}
	}
	got := b.Report.AtStart()
	require.Equal(t, []int{want.Raw, want.Brotli, want.Gzip}, []int{got.Raw, got.Brotli, got.Gzip})
}

// The comments in the page's scripts hold types, which browsers don't need to download.
func TestScriptsHaveNoComments(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	built := ""
	for _, file := range b.Report.Files {
		if path.Ext(file.Name) == ".js" {
			built += string(filetest.Read(t, b.Dir, file.Name))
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

func TestThePlayerOpensTheSiteThatItIsIn(t *testing.T) {
	t.Parallel()
	player := string(filetest.Read(t, sitetest.Shared(t).Dir, "player.js"))
	require.Contains(t, player, `new URL("embed.html",moduleURL)`)
	require.Contains(t, player, `"glassraft-player"`)
}

// Each request delays the start.
func TestPageStartsWithTwoScripts(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	require.Equal(t, 2, bytes.Count(filetest.Read(t, b.Dir, "index.html"), []byte("<script")))
	require.Contains(t, string(b.Read(t, "boot.js")), "The Go Authors", "wasm_exec.js keeps its copyright notice")
}

// reference matches an attribute that refers to another file.
var reference = regexp.MustCompile(`\b(?:src|href|data-preload|data-manifest|data-module|data-worker|data-traced|data-traced-style)="([^"#][^"]*|)"`)

// hashedName matches a name with a hash.
var hashedName = regexp.MustCompile(`^[a-z_]+\.([0-9a-f]{12})\.(css|js|json|png|svg|wasm)$`)

func TestPagesReferToWhatIsThereByHash(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	for _, page := range []string{"index.html", "embed.html"} {
		text := string(filetest.Read(t, b.Dir, page))
		before, after, hasLink := strings.Cut(text, `href="questions.html"`) // Pages keep their names.
		require.True(t, hasLink, "%s has no plain link to the questions", page)
		references := reference.FindAllStringSubmatch(before+after, -1)
		require.GreaterOrEqual(t, len(references), 8)
		for _, found := range references {
			name := hashedName.FindStringSubmatch(found[1])
			require.NotNil(t, name, "%s refers to %s", page, found[1])
			require.Equal(t, filetest.SHA256(filetest.Read(t, b.Dir, found[1]))[:12], name[1])
		}
		for source, attribute := range map[string]string{"glassraft.wasm": "data-module", "worker.wasm": "data-worker", "source.wasm": "data-traced"} {
			program, found := b.Report.Of(source)
			require.True(t, found)
			require.Contains(t, text, fmt.Sprintf(`%[1]s="%[2]s" %[1]s-bytes="%[3]d" %[1]s-gzip-bytes="%[4]d"`, attribute, program.Name, program.Raw, program.Gzip))
		}
	}
	require.NotContains(t, string(b.Read(t, "style.css")), "url(", "the build doesn't fill in names in the style sheet")
}

// lists are the lists that the program loads.
var lists = []string{"lessons/index.json", "lessons/questions.json", "challenges/index.json", "scripts/index.json"}

// With a hash in their names, a browser's cache can't combine the program of one build with the lists of another.
func TestListsHaveAHash(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	for _, list := range lists {
		name := b.Name(t, list)
		require.Equal(t, strings.TrimSuffix(list, "json")+filetest.SHA256(filetest.Read(t, b.Dir, name))[:12]+".json", name)
		require.NoFileExists(t, filepath.Join(b.Dir, list))
		for _, page := range []string{"index.html", "embed.html"} {
			require.Contains(t, string(filetest.Read(t, b.Dir, page)), `"`+name+`"`)
		}
	}
}

// embed.html equals index.html except for its title, its class and a script.
func TestEmbedIsThePage(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	dir := b.Dir
	index, embed := string(filetest.Read(t, dir, "index.html")), string(filetest.Read(t, dir, "embed.html"))
	require.Contains(t, embed, `<body class="embed" `)
	back := strings.NewReplacer(`<script defer src="`+b.Name(t, "embed.js")+`"></script>`, "", `<body class="embed" `, "<body ", "<title>Glassraft, embedded</title>", "<title>Glassraft</title>")
	require.Equal(t, index, back.Replace(embed))
}

func TestBuildReportsWhatItWrote(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	var names, sources []string
	for _, file := range b.Report.Files {
		names = append(names, file.Name)
		sources = append(sources, file.Source)
		require.Len(t, filetest.Read(t, b.Dir, file.Name), file.Raw)
		require.Len(t, filetest.Read(t, b.Dir, file.Name+".br"), file.Brotli)
		require.Len(t, filetest.Read(t, b.Dir, file.Name+".gz"), file.Gzip)
	}
	require.Subset(t, sources, []string{
		"boot.js", "embed.html", "worker.wasm", "glassraft.wasm", "icon.svg", "index.html", "preload.js", "scripts/index.json", "style.css",
		"source.wasm", "source.css", "worker/source.js",
	})
	require.IsIncreasing(t, names)
}

func TestBuildTwiceGivesTheSameBytes(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	root, err := site.Root(t.Context())
	require.NoError(t, err)
	dir := t.TempDir()
	again, err := site.Build(t.Context(), dir, site.Options{Root: root, Brotli: b.Report.Brotli})
	require.NoError(t, err)
	require.Equal(t, b.Report, again)
	require.Equal(t, filetest.Snapshot(t, b.Dir), filetest.Snapshot(t, dir))
}

func TestBuildLeavesNoAbsolutePaths(t *testing.T) {
	t.Parallel()
	root, err := site.Root(t.Context())
	require.NoError(t, err)
	b := sitetest.Shared(t)
	for _, source := range []string{"glassraft.wasm", "worker.wasm", "source.wasm"} {
		program := b.Read(t, source)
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

// The tests of internal/dist cover the other ways in which a file can be in the way.
func TestBuildRefusesAForeignFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	filetest.Write(t, dir, "index.html", "mine")
	_, err := site.Build(t.Context(), dir, site.Options{Root: ".", Brotli: site.BrotliQuick})
	require.ErrorContains(t, err, "index.html was not written by an earlier build")
	require.Equal(t, map[string]string{"index.html": "mine"}, filetest.Snapshot(t, dir))
}

func archiveBytes(t *testing.T) []byte {
	t.Helper()
	var text bytes.Buffer
	require.NoError(t, serve.WriteArchive(&text, os.DirFS(sitetest.Shared(t).Dir)))
	return text.Bytes()
}

// The archive makes up a third of the installed program, so it must not contain anything twice.
func TestArchiveIsSmallAndReproducible(t *testing.T) {
	t.Parallel()
	text := archiveBytes(t)
	require.True(t, bytes.Equal(text, archiveBytes(t)))
	compressed := 0
	for _, file := range sitetest.Shared(t).Report.Files {
		compressed += file.Brotli + file.Gzip
	}
	require.Less(t, float64(len(text)), 1.02*float64(compressed))
}
