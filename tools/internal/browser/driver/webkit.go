package driver

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"glassraft/tools/internal/browser"
)

// webkit is WebKitGTK's MiniBrowser. Its driver knows one session at a time, so each tab has an instance of its own: an X server, a
// driver and a browser. Starting them takes seconds, so instances are pooled.
//
// Tabs that reuse an instance share its storage, so give each tab its own origin.
type webkit struct {
	path string

	mu   sync.Mutex
	all  []*webkitInstance
	free []*webkitInstance
}

func startWebKit(ctx context.Context) (Browser, error) {
	path, err := browser.Path(browser.WebKit)
	if err != nil {
		return nil, err
	}
	b := &webkit{path: path}
	first, err := b.acquire(ctx)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start WebKit: %w", err), b.Close())
	}
	b.release(first)
	return b, nil
}

// acquire takes a free instance from the pool, or starts a new one.
func (b *webkit) acquire(ctx context.Context) (*webkitInstance, error) {
	b.mu.Lock()
	if last := len(b.free) - 1; last >= 0 {
		s := b.free[last]
		b.free = b.free[:last]
		b.mu.Unlock()
		return s, nil
	}
	b.mu.Unlock()
	s, err := startWebKitInstance(ctx, b.path)
	if err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.all = append(b.all, s)
	return s, nil
}

func (b *webkit) release(s *webkitInstance) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.free = append(b.free, s)
}

func (b *webkit) Open(ctx context.Context) (Tab, error) {
	s, err := b.acquire(ctx)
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
	tab.release = func() { b.release(s) }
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
