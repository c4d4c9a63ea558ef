package script

import (
	"errors"
	"fmt"
	"strings"

	"glassraft/core"
)

// Card chooses the decision that the page shows with the text or question above it: a node's newest one.
type Card struct {
	Node core.NodeID // 0 means that the step shows no decision
	Kind string      // a word from the command's usage, such as "vote"; "" means any kind
}

const cardNone = "none"

var cardKinds = []string{"term", "vote", "pre-vote", "election", "append", "commit", "read", "snapshot", "quorum"}

func (a Card) String() string {
	if a.Node == 0 {
		return "card " + cardNone
	}
	return strings.TrimSpace(fmt.Sprintf("card %d %s", uint64(a.Node), a.Kind))
}

func parseCard(a *args) Action {
	name := a.word("node")
	if name == cardNone {
		return Card{}
	}
	card := Card{Node: a.parseNode("node", name)}
	if a.ofLeader || card.Node == 0 {
		a.fail("node", errors.New("a card names its node, such as S1, or is none"))
	}
	if a.has("kind") {
		card.Kind = a.oneOf("kind", cardKinds)
	}
	return card
}
