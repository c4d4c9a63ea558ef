package say

// Join joins the non-empty items. pair is the template that joins two texts, such as "{first}, then {second}".
func Join(pair Text, items ...string) string {
	text := ""
	for _, item := range items {
		switch {
		case text == "":
			text = item
		case item != "":
			text = Fill(pair, text, item)
		}
	}
	return text
}

// Sentences joins the sentences that are not empty.
func Sentences(sentences ...string) string { return Join("{sentence} {next}", sentences...) }

// List joins items for a sentence: "a", "a and b", "a, b and c". It returns "" for an empty list.
func List(items []string) string { return list(items, "{items} and {last}") }

// Alternatives is like List, with "or".
func Alternatives(items []string) string { return list(items, "{items} or {last}") }

// Commas joins items without a conjunction: "a, b, c".
func Commas(items []string) string { return Join("{items}, {item}", items...) }

func list(items []string, ending Text) string {
	last := len(items) - 1
	if last < 1 {
		return Commas(items)
	}
	return Fill(ending, Commas(items[:last]), items[last])
}
