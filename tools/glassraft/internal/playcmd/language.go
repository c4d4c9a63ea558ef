package playcmd

import (
	"io"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// printLanguage prints the reference of the script language, or only the paragraphs about some topics.
func printLanguage(w io.Writer, topics []string) error {
	text := script.Reference()
	if len(topics) > 0 {
		reference := splitReference(text)
		var chosen []string
		for _, topic := range topics {
			found, err := lookUpTopic(reference, topic)
			if err != nil {
				return err
			}
			chosen = append(chosen, found...)
		}
		text = strings.Join(chosen, "\n\n") + "\n"
	}
	_, err := io.WriteString(w, cli.WrapText(text))
	return err
}

// referenceParagraph is a paragraph of script.Reference. It can be looked up by its first word (name) or by any word of
// its section's title (section).
type referenceParagraph struct{ text, name, section string }

func splitReference(reference string) []referenceParagraph {
	var list []referenceParagraph
	section := "config"
	for text := range strings.SplitSeq(strings.TrimSuffix(reference, "\n"), "\n\n") {
		name := topicName(strings.TrimSpace(text))
		if list == nil {
			name = "config" // The first paragraph lists the options of the config line.
		} else if !strings.HasPrefix(text, " ") {
			section, _, _ = strings.Cut(strings.ToLower(text), "\n")
		}
		list = append(list, referenceParagraph{text, name, section})
	}
	return list
}

// topicName returns the first word of a text, in lower case and without the prefix NODE.
func topicName(text string) string {
	text = strings.TrimPrefix(strings.ToLower(text), "node.")
	return text[:strings.IndexAny(text+" ", " :(\n")]
}

// lookUpTopic returns the paragraphs about a topic or, if there are none, those that mention it.
func lookUpTopic(reference []referenceParagraph, topic string) ([]string, error) {
	separates := func(r rune) bool { return r != '-' && !unicode.IsLetter(r) }
	name := strings.TrimPrefix(strings.ToLower(topic), "node.")
	var about, mentions, names []string
	for _, p := range reference {
		if p.name == name || slices.Contains(strings.Fields(p.section), name) {
			about = append(about, p.text)
		}
		if slices.Contains(strings.FieldsFunc(p.text, separates), topic) {
			mentions = append(mentions, p.text)
		}
		names = append(names, p.name)
	}
	switch {
	case about != nil:
		return about, nil
	case mentions != nil:
		return mentions, nil
	}
	hint := "expected a command, an option, a word used in conditions, the name of an injected driver bug, config, or a section such as conditions"
	if nearest, found := script.Nearest(name, names); found {
		hint = "did you mean " + nearest + "?"
	}
	return nil, cli.UsageError("-language: unknown topic %q (%s)", topic, hint)
}
