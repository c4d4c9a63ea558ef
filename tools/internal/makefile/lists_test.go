package makefile_test

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const root = "../../.."

// words returns the words in the first group of each match of a pattern in a file. A backslash joins two lines.
func words(t *testing.T, file, pattern string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	joined := strings.ReplaceAll(string(text), "\\\n", " ")
	var list []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(joined, -1) {
		list = append(list, strings.Fields(strings.NewReplacer(",", " ", `"`, "").Replace(match[1]))...)
	}
	require.NotEmpty(t, list, "%s has no %s", file, pattern)
	return list
}

// variable returns the words of a variable of the Makefile.
func variable(t *testing.T, name string) []string {
	t.Helper()
	return words(t, "Makefile", "(?m)^"+name+" = (.*)$")
}

// matches reports whether a pattern of the go command, such as ./core/..., includes a folder, such as ./core/find.
func matches(pattern, folder string) bool {
	parent, isTree := strings.CutSuffix(pattern, "/...")
	return folder == parent || isTree && strings.HasPrefix(folder, parent+"/")
}

// A package that is missing from one of these lists would silently go untested, or keep an outdated result.
func TestListsOfPackagesMatchTheSources(t *testing.T) {
	t.Parallel()
	module := readModule(t)
	for name, belongs := range map[string]func(*sourcePackage) bool{
		"UNCACHED_PACKAGES":   module.testsStartPrograms,
		"SLOW_PACKAGES":       func(p *sourcePackage) bool { return p.hasSlowTests },
		"CONCURRENT_PACKAGES": func(p *sourcePackage) bool { return p.hasTests && p.isConcurrent },
		"TAGGED_PACKAGES":     func(p *sourcePackage) bool { return len(p.tags) > 0 },
	} {
		t.Run(name, func(t *testing.T) {
			patterns := variable(t, name)
			needed := map[string]bool{}
			for _, folder := range slices.Sorted(maps.Keys(module)) {
				if !belongs(module[folder]) {
					continue
				}
				i := slices.IndexFunc(patterns, func(pattern string) bool { return matches(pattern, folder) })
				if i < 0 {
					t.Errorf("add %s to %s in the Makefile", folder, name)
					continue
				}
				needed[patterns[i]] = true
			}
			for _, pattern := range patterns {
				if !needed[pattern] {
					t.Errorf("remove %s from %s in the Makefile", pattern, name)
				}
			}
		})
	}
}

func TestListOfTagsMatchesTheSources(t *testing.T) {
	t.Parallel()
	var tags []string
	for _, p := range readModule(t) {
		tags = append(tags, p.tags...)
	}
	slices.Sort(tags)
	assert.ElementsMatch(t, slices.Compact(tags), variable(t, "TAGS"))
}

func TestInlinedPackagesAreThoseOfTheSite(t *testing.T) {
	t.Parallel()
	site := words(t, "tools/site/compile.go", `var inlinedPackages = \[\]string\{([^}]*)\}`)
	assert.ElementsMatch(t, site, variable(t, "INLINED_PACKAGES"))
}

func TestWorkflowRunsTheTargetsOfCI(t *testing.T) {
	t.Parallel()
	ci := words(t, ".ci/run", `(?m)^make (?:-\S+ )*(.+)$`)
	workflow := words(t, ".github/workflows/checks.yml", `(?m)^ +- (?:run: make )?([a-z0-9 -]+)$`)
	assert.ElementsMatch(t, ci, workflow)
}
