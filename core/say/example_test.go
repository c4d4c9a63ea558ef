package say_test

import (
	"fmt"

	"glassraft/core/say"
)

// A text is English until it is shown.
func Example() {
	say.Use(say.Catalogue{"{node} votes for {candidate}.": "{node} 把票投给 {candidate}。"})
	defer say.Use(nil)

	sentence := say.Fill("{node} votes for {candidate}.", "S2", "S1")
	fmt.Println(sentence)
	fmt.Println(say.Shown(sentence))
	// Output:
	// S2 votes for S1.
	// S2 把票投给 S1。
}

// Build a longer text from its parts, and never with +, so that each part can be translated.
func ExampleSentences() {
	const retry say.Text = "Try again."
	missing := say.Count(2, "{n} vote is missing, from {nodes}.", "{n} votes are missing, from {nodes}.", say.List([]string{"S2", "S3"}))
	fmt.Println(say.Sentences(missing, string(retry)))
	fmt.Println(say.Join("{first}, then {second}", "campaign", "wait"))
	// Output:
	// 2 votes are missing, from S2 and S3. Try again.
	// campaign, then wait
}

// What the user has typed is not translated, even if the catalogue has that word.
func ExampleVerbatim() {
	say.Use(say.Catalogue{"there is no key {key}": "没有键 {key}", "leader": "领导者"})
	defer say.Use(nil)

	err := say.Error("there is no key {key}", say.Verbatim("leader"))
	fmt.Println(err)
	fmt.Println(say.Shown(err.Error()))
	// Output:
	// there is no key leader
	// 没有键 leader
}

// A word with two meanings has two translations.
func ExampleShownAs() {
	say.Use(say.Catalogue{"Play": "播放", "free play" + say.Separator + "Play": "自由探索"})
	defer say.Use(nil)

	fmt.Println(say.Shown("Play"), say.ShownAs("free play", "Play"))
	// Output: 播放 自由探索
}
