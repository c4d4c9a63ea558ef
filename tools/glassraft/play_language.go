package main

import (
	"io"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/script"
)

// printLanguage prints the reference of the script language, or only the parts about some topics.
func printLanguage(w io.Writer, topics []string) error {
	text := script.Reference()
	if len(topics) > 0 {
		parts, names := referenceByTopic(text)
		var chosen []string
		for _, topic := range topics {
			part := parts[strings.TrimPrefix(strings.ToLower(topic), "node.")]
			if part == nil {
				part = mentioning(text, topic)
			}
			if part == nil {
				hint := "legal: a verb, a word of a condition, a break, config, or a section such as conditions"
				if nearest, found := script.Nearest(strings.ToLower(topic), names); found {
					hint = "did you mean " + nearest + "?"
				}
				return usageError("-language: unknown topic %q (%s)", topic, hint)
			}
			chosen = append(chosen, part...)
		}
		text = strings.Join(chosen, "\n\n") + "\n"
	}
	_, err := io.WriteString(w, wrapped(text))
	return err
}

// referenceByTopic returns the paragraphs of the reference for each topic, and the topics in their order. A paragraph belongs
// to its first word and to the first word of its section's heading. Only headings are not indented.
func referenceByTopic(reference string) (parts map[string][]string, topics []string) {
	paragraphs := strings.Split(strings.TrimSuffix(reference, "\n"), "\n\n")
	parts, topics = map[string][]string{"config": {paragraphs[0]}}, []string{"config"}
	section := ""
	for _, p := range paragraphs[1:] {
		word := strings.ToLower(strings.TrimPrefix(strings.TrimSpace(p), "NODE."))
		word = word[:strings.IndexAny(word+" ", " :(\n")]
		if !strings.HasPrefix(p, " ") {
			section = word
		}
		for _, topic := range slices.Compact([]string{section, word}) {
			if parts[topic] == nil {
				topics = append(topics, topic)
			}
			parts[topic] = append(parts[topic], p)
		}
	}
	return parts, topics
}

// mentioning returns the paragraphs that contain a word, such as the name of an option.
func mentioning(reference, word string) (paragraphs []string) {
	separates := func(r rune) bool { return r != '-' && !unicode.IsLetter(r) }
	for p := range strings.SplitSeq(strings.TrimSuffix(reference, "\n"), "\n\n") {
		if slices.Contains(strings.FieldsFunc(p, separates), word) {
			paragraphs = append(paragraphs, p)
		}
	}
	return paragraphs
}
