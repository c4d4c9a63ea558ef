package e2e_test

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

func TestSlowOneFingerMovesAZoomedPage(t *testing.T) {
	t.Parallel()
	p := openPhone(t)
	run := p.traceHash()
	p.DoChromedp(t, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetPageScaleFactor, emulation.SetPageScaleFactorParams{PageScaleFactor: 2})
		return err
	}))
	p.WaitUntil(t, "visualViewport.scale === 2")
	p.waitForLayout()
	require.Equal(t, "manipulation", p.style(".stage", "touch-action"))
	require.Equal(t, "manipulation", p.style(testID("diagram"), "touch-action"))

	from := p.box(".stage").at(0.3, 0.4)
	touch := func(event input.DispatchTouchEventParams) {
		p.DoChromedp(t, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
			_, err := cdp.Call(ctx, target, input.DispatchTouchEvent, event)
			return err
		}))
	}
	touch(input.DispatchTouchEventParams{Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: from.X, Y: from.Y}}})
	for up := 20.0; up <= 100; up += 20 {
		touch(input.DispatchTouchEventParams{Type: "touchMove", TouchPoints: []*input.TouchPoint{{X: from.X, Y: from.Y - up}}})
	}
	touch(input.DispatchTouchEventParams{Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
	p.WaitUntil(t, "visualViewport.offsetTop > 0")
	require.Equal(t, run, p.traceHash())
}
