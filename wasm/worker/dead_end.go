package main

import (
	"errors"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/find"
)

// findLosingMove takes the text of a challenge with a player's result, and returns the number of the move after which
// the goals could no longer be reached. It returns 0 if it finds no such move (see find.LosingMove).
func findLosingMove(result string) ([]byte, error) {
	c, err := challenge.Parse(result)
	if err != nil {
		return nil, err
	}
	if c.Result == nil {
		return nil, errors.New("the challenge has no result")
	}
	move, err := find.LosingMove(c, c.Result.Lines, 0)
	return []byte(strconv.Itoa(move)), err
}
