package main

import (
	"errors"
	"strconv"

	"glassraft/core/challenge"
	"glassraft/core/find"
)

// findLosingMove returns the number of the move after which a result's goals were out of reach, or 0.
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
