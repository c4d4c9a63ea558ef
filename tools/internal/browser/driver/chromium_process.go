package driver

import (
	"context"
	"errors"
	"slices"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// OpenInSameProcess opens an empty tab, which works until ctx ends. It shares this tab's storage, and stays in this tab's
// process while it shows pages of the same host, at any port.
func (tab *ChromiumTab) OpenInSameProcess(ctx context.Context) (Tab, error) {
	own := chromedp.FromContext(tab.Context)
	limited, cancel := context.WithCancel(tab.Context)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()

	// Only a window that the page itself opens shares the page's process.
	opened := chromedp.WaitNewTarget(limited, func(info *target.Info) bool { return info.OpenerID == own.Target.TargetID })
	if _, err := chromedp.Run(limited, chromedp.Evaluate[[]byte](`void (open("").opener = null)`)); err != nil {
		return nil, err
	}
	select {
	case id := <-opened:
		other, err := openChromiumTabUntil(ctx, tab.Context, chromedp.WithTargetID(id))
		if err != nil {
			return nil, err
		}
		// chromedp only knows the storage of tabs that it has created. Downloads and siblings need it.
		chromedp.FromContext(other.Context).BrowserContextID = own.BrowserContextID
		// Unlike the tabs of Open, this one starts without the focus.
		if _, err := chromedp.Call(other.Context, page.BringToFront, cdp.Empty{}); err != nil {
			return nil, errors.Join(err, other.Close())
		}
		return other, nil
	case <-limited.Done():
		return nil, limited.Err()
	}
}

// IsAlone reports whether no other tab shares this tab's storage.
func (tab *ChromiumTab) IsAlone() (bool, error) {
	own := chromedp.FromContext(tab.Context)
	targets, err := chromedp.Targets(tab.Context)
	isOther := func(info *target.Info) bool {
		return info.Type == "page" && info.BrowserContextID == own.BrowserContextID && info.TargetID != own.Target.TargetID
	}
	return !slices.ContainsFunc(targets, isOther), err
}

// ClearStorage deletes everything that an origin has stored, including its service worker.
func (tab *ChromiumTab) ClearStorage(origin string) error {
	_, err := chromedp.Call(tab.Context, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: origin, StorageTypes: "all"})
	return err
}
