package scenetest

import (
	"regexp"
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// Lists holds the tags that patch.js allows and its rules for attribute names, as parsed from its source.
type Lists struct {
	Tags              map[string]bool
	attributesRefused map[string]bool
	attributeName     *regexp.Regexp
}

// ListsOfPatch reads the lists from patch.js.
func ListsOfPatch(t require.TestingT) Lists {
	text := patchScriptSource(t)
	section := func(from, to string) string {
		_, rest, ok := strings.Cut(text, from)
		require.True(t, ok, "patch.js has no %q", from)
		inner, _, ok := strings.Cut(rest, to)
		require.True(t, ok, "patch.js has no %q behind %q", to, from)
		return inner
	}
	words := func(quoted string) map[string]bool {
		found := map[string]bool{}
		for _, m := range regexp.MustCompile(`"([^"]*)"`).FindAllStringSubmatch(quoted, -1) {
			for word := range strings.FieldsSeq(m[1]) {
				found[word] = true
			}
		}
		return found
	}
	l := Lists{
		Tags:              words(section("const tags = new Set((", ").split")),
		attributesRefused: words(section("const attributesRefused = new Set([", "]);")),
		attributeName:     regexp.MustCompile("(?i)" + section("const attributeName = /", "/i;")),
	}
	require.Greater(t, len(l.Tags), 20)
	require.Greater(t, len(l.attributesRefused), 4)
	return l
}

// patchScriptSource returns the source of the script that applies patches.
func patchScriptSource(t require.TestingT) string {
	for _, name := range []string{"patch.js", "boot.js"} {
		if text, err := web.Files.ReadFile("src/" + name); err == nil && strings.Contains(string(text), "const tags = new Set(") {
			return string(text)
		}
	}
	require.Fail(t, "no script applies patches")
	return ""
}

// AllowsAttribute reports whether patch.js sets an attribute with this name and value.
func (l Lists) AllowsAttribute(name, value string) bool {
	if name == "href" {
		return strings.HasPrefix(value, "#")
	}
	lower := strings.ToLower(name)
	return l.attributeName.MatchString(lower) && !strings.HasPrefix(lower, "on") && !l.attributesRefused[lower]
}
