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
