package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/script/internal/textfile"
)

// The translation of a lesson is in a separate file next to it. That file lists all texts of the lesson, in the order
// in which the web app shows them. Each text takes two lines: its kind (such as "say") and the original, and then "="
// and the translation. Empty lines and lines that start with # are ignored.
//
//	say One node waits.
//	= Ein Knoten wartet.

// translationPrefix starts a line with a translation.
const translationPrefix = "= "

// sourceText is a text of a lesson that needs a translation, as one line.
type sourceText struct {
	kind string // the first word of its line, such as title, say or why; - or + for an answer
	text string
	line int // the line of its command in the lesson
}

func (o sourceText) String() string { return o.kind + " " + o.text }

// Translate parses the content of a lesson's translation file (see Words), and returns a map from each original text to
// its translation. The texts are titles, goals, section headings, references, paragraphs, questions, answers with their
// explanations, and the texts of try commands and challenges.
//
// An error names the first line that doesn't match the lesson. The line may have a text that the lesson doesn't have at
// this point, lack a translation, change the numbers or node names, or translate a repeated text differently than
// before.
func Translate(lesson *File, content string) (map[string]string, error) {
	texts := sourceTexts(lesson)
	translations, translatedAt := map[string]string{}, map[string]int{}
	var pending *sourceText // the text whose translation comes next
	content, _, _ = textfile.Decode(content)
	for i, line := range textfile.SplitLines(content) {
		n := i + 1
		line = strings.TrimSpace(line)
		translated, is := strings.CutPrefix(line, strings.TrimSpace(translationPrefix))
		translated = strings.TrimSpace(translated)
		switch {
		case line == "" || strings.HasPrefix(line, "#"):
		case !is && pending != nil:
			return nil, fmt.Errorf("line %d: expected %q and the translation of %q, but found %q", n, translationPrefix, pending, line)
		case !is && len(texts) == 0:
			return nil, fmt.Errorf("line %d: the lesson has no text %q; remove it", n, line)
		case !is && line != texts[0].String():
			return nil, fmt.Errorf("line %d: found %q, but line %d of the lesson says %q", n, line, texts[0].line, texts[0])
		case !is:
			pending, texts = &texts[0], texts[1:]
		case pending == nil:
			return nil, fmt.Errorf("line %d: the translation %q has no original text above it", n, line)
		case translated == "":
			return nil, fmt.Errorf("line %d: the translation of %q is empty", n, pending)
		case !slices.Equal(nodesAndNumbers(pending.text), nodesAndNumbers(translated)):
			return nil, fmt.Errorf("line %d: the nodes and numbers %v of %q became %v in %q; keep them unchanged",
				n, nodesAndNumbers(pending.text), pending.text, nodesAndNumbers(translated), translated)
		case translatedAt[pending.text] > 0 && translations[pending.text] != translated:
			return nil, fmt.Errorf("line %d: %q is translated as %q here, but as %q on line %d; use one translation", n, pending.text, translated, translations[pending.text], translatedAt[pending.text])
		default:
			translations[pending.text], translatedAt[pending.text], pending = translated, n, nil
		}
	}
	if pending == nil && len(texts) > 0 {
		pending = &texts[0]
	}
	if pending != nil {
		return nil, fmt.Errorf("the translation of line %d of the lesson is missing: %q", pending.line, pending)
	}
	return translations, nil
}

// Words returns a template for translators: all texts of a lesson in the format that Translate reads,
// with empty translations.
func Words(lesson *File) string {
	var form strings.Builder
	form.WriteString("# What the lesson says, text by text. Write behind each = what stands for the line above it.\n")
	for _, o := range sourceTexts(lesson) {
		fmt.Fprintf(&form, "\n%v\n%s\n", o, translationPrefix)
	}
	return form.String()
}

// sourceTexts returns the texts of a lesson, in order.
func sourceTexts(lesson *File) []sourceText {
	var list []sourceText
	for _, c := range lesson.Commands {
		add := func(kind, text string) { list = append(list, sourceText{kind, text, c.Line}) }
		var choices []Choice
		switch a := c.Action.(type) {
		case Title:
			add("title", a.Text)
		case Goal:
			add("goal", a.Text)
		case Section:
			add("section", a.Text)
		case See:
			add("see", a.Text)
		case Say:
			for _, paragraph := range a.Paragraphs() {
				add("say", paragraph)
			}
		case Ask:
			add("ask", a.Question)
			choices = a.Choices
		case Try:
			add("try", a.Question)
			choices = a.choices()
			for _, o := range a.Options {
				if o.Outcome != "" {
					add(outcomeWord, o.Outcome)
				}
			}
		case Impossible:
			choices = a.Reasons
		case Challenge:
			add("challenge", a.Task)
		case Teaches:
			add("teaches", a.Text)
		case Allow:
			if a.Label != "" {
				add("as", a.Label)
			}
		case Reach:
			add(a.verb(), a.Text)
		case Hint:
			add("hint", a.Text)
		}
		for _, choice := range choices {
			mark := "-"
			if choice.Right {
				mark = "+"
			}
			add(mark, choice.Text)
			if choice.Why != "" {
				add("why", choice.Why)
			}
		}
	}
	return list
}

// nodesAndNumbers returns the node names (S1) and numbers in a text, sorted and without duplicates. Letters
// before the digits are kept, and letters after them are dropped.
func nodesAndNumbers(text string) []string {
	const letters, digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz", "0123456789"
	words := strings.FieldsFunc(text, func(r rune) bool { return !strings.ContainsRune(letters+digits, r) })
	for i, word := range words {
		words[i] = strings.TrimRight(word, letters) // drop units (150ms) and genitive endings (German "S1s")
	}
	slices.Sort(words)
	return slices.DeleteFunc(slices.Compact(words), func(word string) bool { return word == "" })
}
