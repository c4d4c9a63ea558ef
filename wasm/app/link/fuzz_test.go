package link_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app/link"
)

// FuzzUnwrap checks that every fragment is a link that can be made again, or is refused as
// link.ErrBroken.
func FuzzUnwrap(f *testing.F) {
	run, err := link.Wrap([]byte("a run, in the form of script.SaveShort"))
	require.NoError(f, err)
	lesson, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\ntitle Who leads?\nadd-nodes 1 voters=(1)\nsay S1 waits.\n")
	require.NoError(f, err)
	result, err := link.WrapResult("glassraft 1\nchallenge Elect S1.\nresult\n  campaign 1\n")
	require.NoError(f, err)
	f.Add(result)
	f.Add(run)
	f.Add(link.WithView(run, "storage"))
	f.Add("run1." + run[len("run2."):])
	f.Add(lesson.At(2))
	f.Add("lesson1.%32." + lesson.At(1)[len("lesson1.1."):] + "). ")
	f.Add("lesson1.-9.0.")
	f.Add("run1.0.00")
	f.Fuzz(func(t *testing.T, fragment string) {
		if saved, err := link.Unwrap(fragment); err != nil {
			require.ErrorIs(t, err, link.ErrBroken)
		} else if again, err := link.Wrap(saved); err == nil { // it may be longer than a link that is made here
			back, err := link.Unwrap(again)
			require.NoError(t, err)
			require.Equal(t, saved, back[:len(saved)])
			require.Equal(t, link.View(fragment), link.View(link.WithView(again, link.View(fragment))))
		}
		link.View(fragment) // It must not panic on a broken link either.
		if text, err := link.UnwrapResult(fragment); err != nil {
			require.ErrorIs(t, err, link.ErrBroken)
		} else if again, err := link.WrapResult(text); err == nil {
			require.True(t, link.IsResult(fragment))
			back, err := link.UnwrapResult(again)
			require.NoError(t, err)
			require.Equal(t, text, back)
		}
		text, step, _, err := link.UnwrapLesson(fragment)
		if err != nil {
			require.ErrorIs(t, err, link.ErrBroken)
			return
		}
		require.Positive(t, step)
		if again, err := link.WrapLesson(script.MeaningsToday, text); err == nil {
			back, at, _, err := link.UnwrapLesson(again.At(step))
			require.NoError(t, err)
			require.Equal(t, text, back)
			require.Equal(t, step, at)
		}
	})
}
