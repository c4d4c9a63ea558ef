package core

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/say"
)

// Helpers for enumerations whose values count from 0 and have names.

// enumValues returns all values below count.
func enumValues[T ~uint8](count T) []T {
	list := make([]T, count)
	for i := range list {
		list[i] = T(i)
	}
	return list
}

// enumName returns the name of a value, or a text such as "crash(9)" if it is out of range.
func enumName[T ~uint8](typeName string, value T, names []string) string {
	if int(value) < len(names) {
		return names[value]
	}
	return fmt.Sprintf("%s(%d)", typeName, uint8(value))
}

// parseEnum returns the value with this name. It returns ErrMalformed if there is none.
func parseEnum[T ~uint8](text string, names []string) (T, error) {
	if i := slices.Index(names, text); i >= 0 {
		return T(i), nil
	}
	return 0, refusal(ErrMalformed, "unknown value {value}; expected {choices}", strconv.Quote(text), say.Alternatives(names))
}
