package driver

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"
)

// bidi is a connection that speaks WebDriver BiDi, https://www.w3.org/TR/webdriver-bidi/.
type bidi struct {
	socket *websocket.Conn

	mu        sync.Mutex
	lastID    int
	pending   map[int]chan bidiMessage
	listeners map[string]func(event bidiMessage) // By browsing context.
	closed    chan struct{}                      // Closed when the connection closes.
}

// bidiMessage is the response to a command, or an event if it has a method.
type bidiMessage struct {
	ID      int             `json:"id"`
	Result  json.RawMessage `json:"result"`
	Error   string          `json:"error"`
	Message string          `json:"message"`
	Method  string          `json:"method"`
	Params  json.RawMessage `json:"params"`
}

func dialBiDi(ctx context.Context, url string) (*bidi, error) {
	socket, _, err := websocket.Dial(ctx, url, nil)
	if err != nil {
		return nil, err
	}
	socket.SetReadLimit(-1) // Traces and pictures are large.
	b := &bidi{
		socket:    socket,
		pending:   make(map[int]chan bidiMessage),
		listeners: make(map[string]func(bidiMessage)),
		closed:    make(chan struct{}),
	}
	go b.readLoop()
	return b, nil
}

func (b *bidi) close() { _ = b.socket.CloseNow() } // The browser has already ended, or ends now.

// readLoop dispatches incoming messages until the connection closes.
func (b *bidi) readLoop() {
	defer close(b.closed)
	for {
		var message bidiMessage
		if err := wsjson.Read(context.Background(), b.socket, &message); err != nil {
			return
		}
		b.mu.Lock()
		answer, listener := b.pending[message.ID], b.listeners[message.context()]
		b.mu.Unlock()
		switch {
		case message.Method != "" && listener != nil:
			listener(message)
		case message.Method == "" && answer != nil:
			answer <- message
		}
	}
}

// context returns the browsing context of an event, or "".
func (m bidiMessage) context() string {
	var params struct {
		Context string
		Source  struct{ Context string }
	}
	if m.Method == "" || json.Unmarshal(m.Params, &params) != nil {
		return ""
	}
	return params.Context + params.Source.Context // An event has one of them.
}

// listen sets the listener for the events of a browsing context. A nil listener removes it.
func (b *bidi) listen(browsingContext string, listener func(bidiMessage)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if listener == nil {
		delete(b.listeners, browsingContext)
		return
	}
	b.listeners[browsingContext] = listener
}

// bidiCall sends a command and returns its result.
func bidiCall[R any](ctx context.Context, b *bidi, method string, params any) (result R, err error) {
	answer := make(chan bidiMessage, 1)
	b.mu.Lock()
	b.lastID++
	id := b.lastID
	b.pending[id] = answer
	b.mu.Unlock()
	defer func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(b.pending, id)
	}()
	command := map[string]any{"id": id, "method": method, "params": params}
	// A write that is cut off would end the connection, which all tabs share.
	if err := wsjson.Write(context.WithoutCancel(ctx), b.socket, command); err != nil {
		return result, fmt.Errorf("%s: %w", method, err)
	}
	select {
	case message := <-answer:
		if message.Error != "" {
			return result, fmt.Errorf("%s: %s: %s", method, message.Error, message.Message)
		}
		return result, json.Unmarshal(message.Result, &result)
	case <-b.closed:
		return result, fmt.Errorf("%s: the browser has gone", method)
	case <-ctx.Done():
		return result, fmt.Errorf("%s: %w", method, ctx.Err())
	}
}
