package action

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
)

// Field is an argument of an action.
type Field struct {
	Name   string // the name of the command's argument; also the key in Values and the control's data-input attribute
	TestID string // the stable name in the control's data-testid; "" if it is the same as Name
	Label  say.Text
	Kind   FieldKind
	Hint   say.Text // help text shown below the field

	Required bool // the value must not be empty
	CatchAll bool // errors about arguments that have no field of their own are shown next to this field

	// CurrentHint, if not nil, overrides Hint with a text that depends on the run or on the form's values.
	CurrentHint func(Values) say.Text
	// Options returns the options of a SelectField. It is nil for other kinds.
	Options func() []Option
	// Known returns the value and true if the user need not be asked, for example because a node is selected. It may be nil.
	Known func() (string, bool)
	// Default returns the initial value. If it is nil, the field is empty at first.
	Default func() string
	// Current, if not nil, overrides Default with a value that depends on the earlier fields, such as the present
	// setting of the chosen node. The value is recomputed whenever the form changes, until the user edits this field.
	Current func(Values) string
}

// FieldKind is the kind of control that shows a field.
type FieldKind uint8

const (
	TextField FieldKind = iota
	NumberField
	SelectField
)

// Option is an option of a SelectField.
type Option struct {
	Value string
	Label say.Text
}

// Values holds the values of an action's fields by name.
type Values map[string]string

// With returns a copy with one value changed.
func (v Values) With(name, value string) Values {
	changed := Values{}
	maps.Copy(changed, v)
	changed[name] = value
	return changed
}

// Validate returns an error if value is not valid for the field.
func (f *Field) Validate(value string) error {
	switch {
	case f.Kind == SelectField && !f.hasOption(value):
		return FieldError(f.Name, "{value} cannot be chosen any more", Quote(value))
	case f.Required && strings.TrimSpace(value) == "":
		return FieldError(f.Name, "this cannot be empty")
	}
	return nil
}

func (f *Field) knownValue() (string, bool) {
	if f.Known == nil {
		return "", false
	}
	return f.Known()
}

func (f *Field) initialValue(earlier Values) string {
	if value, known := f.knownValue(); known {
		return value
	}
	if f.Current != nil {
		return f.Current(earlier)
	}
	value := ""
	if f.Default != nil {
		value = f.Default()
	}
	if f.Kind == SelectField && !f.hasOption(value) {
		if options := f.Options(); len(options) > 0 {
			return options[0].Value
		}
	}
	return value
}

func (f *Field) hasOption(value string) bool {
	return slices.ContainsFunc(f.Options(), func(o Option) bool { return o.Value == value })
}

// FieldError returns an error that the page shows next to a field.
func FieldError(field string, template say.Text, values ...any) error {
	return core.ArgumentError{Argument: field, Err: say.Error(template, values...)}
}

// Reason returns the text that a form shows for an error. It leaves out the rejected command.
func Reason(err error) string {
	if about, is := errors.AsType[core.ArgumentError](err); is {
		err = about.Err
	} else if refusal, is := errors.AsType[*core.RefusalError](err); is {
		err = refusal
	}
	// Only the "Run until" form can fail with ErrExpectation.
	if _, why, _ := strings.Cut(err.Error(), ": "); errors.Is(err, script.ErrExpectation) {
		return say.Fill("it didn’t become true, so the run hasn’t moved. At the end of the attempt: {reason}", why)
	}
	return err.Error()
}

// Quote puts what the user typed in quotation marks, for a FieldError.
func Quote(text string) say.Verbatim { return say.Verbatim(strconv.Quote(text)) }

// Fixed returns a Default function for a constant value.
func Fixed(value string) func() string { return func() string { return value } }

// FixedOptions returns an Options function for constant pairs of value and label.
func FixedOptions(pairs ...string) func() []Option {
	var list []Option
	for i := 0; i+1 < len(pairs); i += 2 {
		list = append(list, Option{pairs[i], pairs[i+1]})
	}
	return func() []Option { return list }
}

// ConditionField returns a field for a condition of the script language.
func ConditionField(example string) Field {
	return Field{
		Name: "condition", Label: "Condition", Default: Fixed(example),
		Hint: "For example, “S1.value(x) = 5” or “S2.role = leader and every.commit >= 3”. The last word completes as you type.",
	}
}

// ParseNode parses the value of the "node" field.
func ParseNode(text string) (core.NodeID, error) {
	id, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0, FieldError("node", "{value} is not a node", Quote(text))
	}
	return core.NodeID(id), nil
}

// ParseAssignments parses name=value pairs, separated by spaces, with or without a comma.
func ParseAssignments(text string) (Values, error) {
	v := Values{}
	for _, word := range strings.Fields(text) {
		name, value, found := strings.Cut(strings.TrimSuffix(word, ","), "=")
		if !found {
			return nil, FieldError(word, "expected name=value, with no spaces around the equals sign, but got {value}", Quote(word))
		}
		v[name] = value
	}
	return v, nil
}
