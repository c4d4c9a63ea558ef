package e2e_test

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// emulatePaper applies the styles for printing, on a system that prefers dark colours. It works only in Chromium.
func (p *page) emulatePaper() {
	p.t.Helper()
	p.DoChromedp(p.t, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Media: "print", Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}},
		})
		return err
	}))
}

func TestSlowPaperGetsTheLightColours(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.EmulateMedia(t, "prefers-color-scheme", "light")
	p.menu("theme")
	require.Equal(t, "dark", p.style("body", "color-scheme"))
	p.emulatePaper()
	require.Equal(t, "light", p.style("body", "color-scheme"))
	for _, file := range []string{"recovery.html", "notes.html"} {
		p.Navigate(t, p.URL+file)
		require.Equal(t, "light", p.style("body", "color-scheme"), file)
	}
	p.Navigate(t, p.URL) // The test's cleanup checks the app.
	p.WaitReady(t)
}
