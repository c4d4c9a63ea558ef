package app

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
)

// Field is an argument of an action.
type Field struct {
	Name  string // its key in Values and its data-input on the page: the name of the command's argument
	Page  string // its name in the page's data-testid, which never changes; "" if it is the same as Name
	Label string
	Kind  FieldKind
	Hint  string // shown below the field
	// Options returns the options of a FieldSelect. It is nil for a field in which the user types.
	Options func(*Model) []Option
	// Known returns the value if there is no need to ask for it. It may be nil.
	Known func(*Model) (string, bool)
	// Needed fields cannot be empty.
	Needed bool
	// Others: this field shows errors about arguments without a field of their own.
	Others bool
	// Default returns the initial value. If it is nil, the field is empty at first.
	Default func(*Model) string
}

// FieldKind is how the user fills in a field.
type FieldKind uint8

const (
	FieldText FieldKind = iota
	FieldNumber
	FieldSelect
	FieldCheck // "true" or ""
)

// Option is an option of a FieldSelect.
type Option struct{ Value, Label string }

// Values holds the values of an action's fields by name.
type Values map[string]string

// Dialog is an open dialog.
type Dialog struct {
	Kind   DialogKind
	Action Action // of a form: the action that needs the values
	Values Values
	Error  string // why the input was refused
	Field  string // the field that Error is about; "" if none
	Cursor int    // of the palette: the index of the offer that Enter chooses
}

// DialogKind is the purpose of a dialog.
type DialogKind uint8

const (
	DialogForm    DialogKind = iota // the fields of an action
	DialogHelp                      // the keys, and what the picture means
	DialogSafety                    // the checked properties
	DialogPalette                   // all actions by name
	DialogShare                     // links to the lesson or the run
	DialogLessons                   // lessons to open
	DialogScripts                   // scripts to open
	DialogKept                      // saved runs
	DialogLogs                      // how to open the logs of a real cluster
)

func (f *Field) known(m *Model) bool {
	if f.Known == nil {
		return false
	}
	_, ok := f.Known(m)
	return ok
}

// value returns the initial value of the field.
func (f *Field) value(m *Model) string {
	if f.Known != nil {
		if v, ok := f.Known(m); ok {
			return v
		}
	}
	value := ""
	if f.Default != nil {
		value = f.Default(m)
	}
	if f.Kind == FieldSelect && !f.offers(m, value) {
		if options := f.Options(m); len(options) > 0 {
			return options[0].Value
		}
	}
	return value
}

// offers reports whether the user can choose a value.
func (f *Field) offers(m *Model, value string) bool {
	return slices.ContainsFunc(f.Options(m), func(o Option) bool { return o.Value == value })
}

// ask opens the dialog of an action. arg, unless it is empty, is the value of its first field.
func (m *Model) ask(a Action, arg string) {
	m.Dialog, m.Menu = &Dialog{Action: a, Values: a.values(m, arg)}, ""
	if first := a.Fields[0]; first.Kind == FieldText { // so that typing replaces the example
		m.send(Select{TestID: "field." + cmp.Or(first.Page, first.Name)})
	}
}

// open opens a dialog that is not a form.
func (m *Model) open(kind DialogKind) {
	m.Dialog, m.Menu = &Dialog{Kind: kind, Values: Values{}}, ""
}

// input returns the dialog with a new value in a field.
func (d Dialog) input(msg Input) *Dialog {
	d.Values = with(d.Values, msg.Field, msg.Text)
	d.Cursor = 0
	if d.Field == msg.Field || d.Field == "" {
		d.Error, d.Field = "", ""
	}
	return &d
}

// refused returns the dialog with an error, next to the field that it is about.
func (d Dialog) refused(why error) *Dialog {
	d.Error, d.Field = why.Error(), ""
	about, is := errors.AsType[core.ArgumentError](why)
	for _, f := range d.Action.Fields {
		if is && (f.Name == about.Argument || f.Others && d.Field == "") {
			d.Field = f.Name
		}
	}
	return &d
}

// submit does what the dialog is for, and closes it.
func (m *Model) submit() error {
	d := m.Dialog
	if d == nil {
		return nil
	}
	var err error
	switch d.Kind {
	case DialogForm:
		err = d.do(m)
	case DialogPalette:
		err = m.pick(d)
	}
	if m.Dialog == d {
		m.Dialog = nil
	}
	return err
}

func (d *Dialog) do(m *Model) error {
	for _, f := range d.Action.Fields {
		value := d.Values[f.Name]
		switch {
		case f.Kind == FieldSelect && !f.offers(m, value):
			return fieldError(f.Name, "%q cannot be chosen any more", value)
		case f.Needed && strings.TrimSpace(value) == "":
			return fieldError(f.Name, "this cannot be empty")
		}
	}
	if d.Action.do != nil {
		return d.Action.do(m, d.Values[d.Action.Fields[0].Name])
	}
	return d.Action.perform(m, d.Values)
}

// fieldError returns an error about one field.
func fieldError(field, format string, details ...any) error {
	return core.ArgumentError{Argument: field, Err: fmt.Errorf(format, details...)}
}

// Lines returns the dialog's commands in the script language, one a line. It returns ""
// while a field has an invalid value.
func (d *Dialog) Lines(m *Model) string {
	commands, err := d.Action.Commands(m, d.Values)
	if err != nil {
		return ""
	}
	lines := make([]string, len(commands))
	for i, c := range commands {
		lines[i] = c.String()
	}
	return strings.Join(lines, "\n")
}

// Fields that several actions share.

// nodeField asks for a node unless a suitable one is selected.
func nodeField(label string, legal func(*Model, core.NodeID) bool) Field {
	return Field{
		Name: "node", Label: label, Kind: FieldSelect,
		Options: func(m *Model) []Option { return nodeOptions(m, legal) },
		Known: func(m *Model) (string, bool) {
			return fmt.Sprint(uint64(m.Node)), m.Node != 0 && legal(m, m.Node)
		},
	}
}

func nodeOptions(m *Model, legal func(*Model, core.NodeID) bool) []Option {
	var options []Option
	for i := range m.Frame.Nodes {
		if n := &m.Frame.Nodes[i]; legal(m, n.ID) {
			options = append(options, Option{fmt.Sprint(uint64(n.ID)), n.Name + ", " + n.Role})
		}
	}
	return options
}

// leaderID returns the leader's ID, or 0 if there is no leader.
func leaderID(m *Model) core.NodeID {
	if n, ok := m.Frame.Leader(); ok {
		return n.ID
	}
	return 0
}

// leaderOption returns the leader as the value of a FieldSelect, or "" if there is none.
func leaderOption(m *Model) string {
	if id := leaderID(m); id != 0 {
		return fmt.Sprint(uint64(id))
	}
	return ""
}

// options returns options from pairs of value and label.
func options(pairs ...string) func(*Model) []Option {
	var list []Option
	for i := 0; i+1 < len(pairs); i += 2 {
		list = append(list, Option{pairs[i], pairs[i+1]})
	}
	return func(*Model) []Option { return list }
}

func fixed(text string) func(*Model) string { return func(*Model) string { return text } }
