package core

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// setting formats and parses one field of T, which scripts write as name=value.
type setting[T any] struct {
	name string
	text func(*T) string
	set  func(*T, string) error
}

type settings[T any] []setting[T]

func (s settings[T]) names() []string {
	names := make([]string, len(s))
	for i, each := range s {
		names[i] = each.name
	}
	return names
}

// set sets a field by its name. It returns ErrConfig and leaves *t unchanged if the name
// is unknown or the value is invalid.
func (s settings[T]) set(t *T, name, value string) error {
	i := slices.IndexFunc(s, func(each setting[T]) bool { return each.name == name })
	if i < 0 {
		return argumentErrorf(name, "%w: unknown option %q (legal: %s)", ErrConfig, name, strings.Join(s.names(), ", "))
	}
	return s[i].set(t, value)
}

// differences returns the fields of t that differ from base, as name=value, each after a space.
func (s settings[T]) differences(t, base T) string {
	var b strings.Builder
	for _, each := range s {
		if text := each.text(&t); text != each.text(&base) {
			b.WriteString(" " + each.name + "=" + text)
		}
	}
	return b.String()
}

// newSetting returns a setting whose values are formatted by text and parsed by parse. legal
// describes the legal values, for errors.
func newSetting[T, V any](name, legal string, field func(*T) *V, text func(V) string, parse func(string) (V, error)) setting[T] {
	return setting[T]{
		name: name,
		text: func(t *T) string { return text(*field(t)) },
		set: func(t *T, s string) error {
			v, err := parse(s)
			if err != nil {
				return argumentErrorf(name, "%w: %s=%s (legal: %s)", ErrConfig, name, s, legal)
			}
			*field(t) = v
			return nil
		},
	}
}

func intSetting[T any](name string, field func(*T) *int) setting[T] {
	return newSetting(name, "a whole number", field, strconv.Itoa, strconv.Atoi)
}

func boolSetting[T any](name string, field func(*T) *bool) setting[T] {
	return newSetting(name, "true, false", field, strconv.FormatBool, func(s string) (bool, error) {
		if s == "" { // a name without a value means true
			return true, nil
		}
		i := slices.Index([]string{"false", "true"}, s)
		if i < 0 {
			return false, ErrMalformed
		}
		return i == 1, nil
	})
}

const noLimitText = "no-limit"

func sizeSetting[T any](name string, field func(*T) *uint64) setting[T] {
	return newSetting(name, "bytes, or "+noLimitText, field,
		func(v uint64) string {
			if v == math.MaxUint64 {
				return noLimitText
			}
			return strconv.FormatUint(v, 10)
		},
		func(s string) (uint64, error) {
			if s == noLimitText {
				return math.MaxUint64, nil
			}
			return strconv.ParseUint(s, 10, 64)
		})
}

func timeSetting[T any](name string, field func(*T) *Time) setting[T] {
	return newSetting(name, "microseconds", field,
		func(t Time) string { return strconv.FormatInt(int64(t), 10) },
		func(s string) (Time, error) {
			us, err := strconv.ParseInt(s, 10, 64)
			return Time(us), err
		})
}

func percentSetting[T any](name string, field func(*T) *Permille) setting[T] {
	return newSetting(name, "percent like 5% or 12.5%", field, Permille.String, ParsePermille)
}
