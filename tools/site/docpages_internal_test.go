package site

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/site/internal/dist"
	"glassraft/web"
)

func TestLinksOfDocPages(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"lessons.md#translate":              "lessons.html#translate",
		"../web/lessons/first-election.txt": "index.html#lesson.first-election",
		"../web/challenges/elect-s1.txt":    "index.html#challenge.elect-s1",
		"driver/loop.go":                    "driver-source.html#loopgo",
		"recipes/slurm.sh":                  "recipes.html#slurmsh",
		"https://raft.github.io":            "https://raft.github.io",
	} {
		got, err := rewriteLinks(`<a href="` + link + `">`)
		require.NoError(t, err)
		require.Equal(t, `<a href="`+want+`">`, got)
	}
	for _, link := range []string{"gone.md", "../README.md", "../core/doc.go"} {
		_, err := rewriteLinks(`<a href="` + link + `">`)
		require.EqualError(t, err, "the site has nothing for the link to "+link)
	}
}

// Each link, each result of the search and the address of each released question leads to a heading, a lesson or a challenge that the site has.
// That includes the step or section of each question.
func TestEveryLinkOfTheManualWorks(t *testing.T) {
	t.Parallel()
	root, err := Root(t.Context())
	require.NoError(t, err)
	assets, err := buildDocPages(root, Report{})
	require.NoError(t, err)
	files := map[string]string{dist.HelpPictureSource: ""} // buildAssets adds the pictures.
	for _, name := range dist.DocPictureSources {
		files[name] = ""
	}
	for _, a := range assets {
		files[a.Name] = string(a.Data)
	}
	places := []string{"", "course"}
	for _, l := range web.Lessons() {
		places = append(places, "lesson."+l.Name)
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		for _, step := range file.StepNames() {
			places = append(places, "lesson."+l.Name+"."+step)
		}
	}
	for _, c := range web.Challenges() {
		places = append(places, "challenge."+c.Name)
	}
	questions, err := web.Questions()
	require.NoError(t, err)
	for _, q := range questions {
		if q.Lesson != "" {
			require.Contains(t, places, "lesson."+q.Lesson+"."+q.Anchor)
			require.Contains(t, files["questions.html"], `"index.html#ask.`+q.ID+`"`)
			places = append(places, "ask."+q.ID)
		}
	}
	require.Contains(t, files["questions.html"], `<meta name="description"`)
	requireWorks := func(from, address string) {
		switch file, fragment, _ := strings.Cut(address, "#"); {
		case strings.HasPrefix(address, "https://"):
		case file == dist.IndexName:
			require.True(t, slices.Contains(places, fragment), "%s links to %s", from, address)
		default:
			page, exists := files[file]
			if file == "" {
				page, exists = files[from], true
			}
			require.True(t, exists && (fragment == "" || strings.Contains(page, ` id="`+fragment+`"`)), "%s links to %s", from, address)
		}
	}
	for _, name := range dist.DocPageNames {
		require.Contains(t, files[name], "<h1 ")
		for _, link := range regexp.MustCompile(`(?:<a[^>]* href|<img src|data-index)="([^"]*)"`).FindAllStringSubmatch(files[name], -1) {
			requireWorks(name, link[1])
		}
	}
	var sections []docSection
	require.NoError(t, json.Unmarshal(assets[0].Data, &sections))
	require.Greater(t, len(sections), len(dist.DocPages))
	for _, s := range sections {
		requireWorks("the search", s.Address)
	}
	released, err := os.ReadFile("testdata/released-addresses.txt")
	require.NoError(t, err)
	for address := range strings.FieldsSeq(string(released)) {
		requireWorks("another site", address)
	}
}

func TestTheManualHasEveryPage(t *testing.T) {
	t.Parallel()
	sources, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	for _, source := range slices.DeleteFunc(sources, func(name string) bool { return strings.Contains(name, "README") }) {
		require.Contains(t, dist.DocPageNames, strings.TrimSuffix(filepath.Base(source), ".md")+".html")
	}
}

func TestEachQuestionHasAnAddress(t *testing.T) {
	t.Parallel()
	page, err := readDocPage("", dist.DocPage{Name: dist.QuestionsPage})
	require.NoError(t, err)
	questions, err := web.Questions()
	require.NoError(t, err)
	for _, q := range questions {
		require.Equal(t, 1, strings.Count(page.body, ` id="`+q.ID+`"`), q.ID)
		i := slices.IndexFunc(page.sections, func(s docSection) bool { return s.Address == "questions.html#"+q.ID })
		require.Equal(t, q.Text, page.sections[i].Heading)
		require.Contains(t, page.sections[i].Text, q.Answer)
	}
	require.Equal(t, "questions.html#what-is-raft", page.sections[2].Address, "it follows the title and a chapter's heading")
}
