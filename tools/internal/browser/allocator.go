package browser

import (
	"context"

	"github.com/chromedp/chromedp"
)

// flags are the Chromium flags that we add to chromedp's defaults.
var flags = []chromedp.ExecAllocatorOption{
	// Containers lack what the sandbox needs, and machines without a screen lack what the GPU process needs.
	chromedp.NoSandbox,
	chromedp.DisableGPU,
	// Otherwise Chromium contacts Google's servers, and tests and measurements would have to wait for that.
	chromedp.Flag("disable-background-networking", true),
	chromedp.Flag("disable-component-update", true),
	// The page is served over plain HTTP on loopback, so QUIC is of no use.
	chromedp.Flag("disable-quic", true),
}

// Allocator returns the context from which chromedp starts browsers: every chromedp.NewContext made from it starts a new one,
// using the program that Path finds. more holds additional flags. It returns ErrNotInstalled if there is no browser.
func Allocator(ctx context.Context, more ...chromedp.ExecAllocatorOption) (context.Context, context.CancelFunc, error) {
	path, err := Path(Chromium)
	if err != nil {
		return nil, nil, err
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path))
	options = append(options, flags...)
	allocator, stop := chromedp.NewExecAllocator(ctx, append(options, more...)...)
	return allocator, stop, nil
}
