//go:build !js

package core

import "log/slog"

// stubDebug is the default for StubNetwork.Debug.
func stubDebug(text string, args ...any) { slog.Debug(text, args...) }
