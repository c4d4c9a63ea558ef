package action_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
)

func TestAFormOpensOnlyForUnknownValues(t *testing.T) {
	t.Parallel()
	selected := ""
	a := action.Action{Fields: []action.Field{{Name: "node", Known: func() (string, bool) { return selected, selected != "" }}}}
	require.True(t, a.NeedsForm(""))
	require.False(t, a.NeedsForm("3"))
	require.Equal(t, action.Values{"node": "3"}, a.InitialValues("3"))
	selected = "2"
	require.False(t, a.NeedsForm(""))
	require.Equal(t, action.Values{"node": "2"}, a.InitialValues(""))
}

func TestASelectStartsWithAnOptionThatExists(t *testing.T) {
	t.Parallel()
	field := action.Field{Name: "f", Kind: action.SelectField, Options: action.FixedOptions("a", "A", "b", "B"), Default: action.Fixed("gone")}
	require.Equal(t, action.Values{"f": "a"}, (&action.Action{Fields: []action.Field{field}}).InitialValues(""))
	require.NoError(t, field.Validate("b"))
	require.ErrorContains(t, field.Validate("gone"), "cannot be chosen any more")
}

func TestCommandLeavesTheFormsValuesAlone(t *testing.T) {
	t.Parallel()
	values := action.Values{"node": "2"}
	commands, err := action.Command("crash", "how", "clean")(values)
	require.NoError(t, err)
	require.Equal(t, "crash 2 how=clean", commands[0].String())
	require.Equal(t, action.Values{"node": "2"}, values)
}

func TestAnArgumentFillsOnlyTheFirstField(t *testing.T) {
	t.Parallel()
	a := action.Action{Fields: []action.Field{
		{Name: "first", Default: action.Fixed("1")},
		{Name: "chosen", Kind: action.SelectField, Options: action.FixedOptions("a", "A", "b", "B"), Default: action.Fixed("b")},
		{Name: "no options", Kind: action.SelectField, Options: action.FixedOptions(), Default: action.Fixed("c")},
	}}
	require.Equal(t, action.Values{"first": "7", "chosen": "b", "no options": "c"}, a.InitialValues("7"))
	require.True(t, a.NeedsForm("7"))
}

func TestInvalidArgumentsAreRefused(t *testing.T) {
	t.Parallel()
	require.ErrorIs(t, action.IntArg(func(int) error { return nil })("x"), action.ErrGone)
	_, err := action.ParseNode("S1")
	require.Equal(t, action.FieldError("node", `"S1" is not a node`), err)
	_, err = action.ParseAssignments("a=1 b")
	require.Equal(t, action.FieldError("b", `expected name=value, with no spaces around the equals sign, but got "b"`), err)
}
