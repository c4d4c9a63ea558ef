package driver

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"glassraft/tools/internal/browser"
)

// webkit is WebKitGTK's MiniBrowser. Its driver knows one session at a time, so each tab has a seat of its own: a screen, a
// driver and a browser. Starting them takes seconds, so the next tab takes a seat that is free again.
//
// Tabs on the same seat, one after the other, share what a site has stored. Give each tab an address of its own.
type webkit struct {
	path string

	mu   sync.Mutex
	all  []*seat
	free []*seat
}

func startWebKit(ctx context.Context) (Browser, error) {
	path, err := browser.Path(browser.WebKit)
	if err != nil {
		return nil, err
	}
	b := &webkit{path: path}
	first, err := b.seat(ctx)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start WebKit: %w", err), b.Close())
	}
	b.leave(first)
	return b, nil
}

// seat returns a free seat, or a new one.
func (b *webkit) seat(ctx context.Context) (*seat, error) {
	b.mu.Lock()
	if last := len(b.free) - 1; last >= 0 {
		s := b.free[last]
		b.free = b.free[:last]
		b.mu.Unlock()
		return s, nil
	}
	b.mu.Unlock()
	s, err := newSeat(ctx, b.path)
	if err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.all = append(b.all, s)
	return s, nil
}

func (b *webkit) leave(s *seat) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.free = append(b.free, s)
}

func (b *webkit) Open(ctx context.Context) (Tab, error) {
	s, err := b.seat(ctx)
	if err != nil {
		return nil, err
	}
	if err := s.setMedia(nil); err != nil {
		return nil, err
	}
	tab, err := openWebKitTab(ctx, s)
	if err != nil {
		return nil, err
	}
	tab.leave = func() { b.leave(s) }
	return tab, nil
}

func (b *webkit) Close() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	var err error
	for _, s := range b.all {
		err = errors.Join(err, s.close())
	}
	return err
}
