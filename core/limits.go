package core

// The limits of a run. Each is checked before anything changes.
const (
	// NodesMax is the maximum number of nodes. The web app draws nodes in a circle, where more would be hard to tell
	// apart.
	NodesMax = 25
	// InFlightMax is the maximum number of messages in flight: a leader whose messages are
	// never delivered must not fill the browser tab's memory. Duplicates that links make by
	// themselves (Link.Duplicate) may exceed it.
	InFlightMax = 10_000
	// IndexStartMax is the maximum AddNodes.Index. It keeps all indexes of a run within the integers that JavaScript
	// represents exactly.
	IndexStartMax = 1 << 50
	// TickCountMax is the maximum Count of a Tick: 1000 seconds with ticks of 1 ms, which is longer than any timeout.
	TickCountMax = 1_000_000
	// RequestBytesMax is the maximum size of a request. Requests are meant to be displayed,
	// and 64 KiB is ample for that.
	RequestBytesMax = 64 << 10
	// PendingMax bounds how many requests may wait at one node, because the node searches them
	// linearly for each entry that it applies.
	PendingMax = 1000
	// ElectionTickMax is the longest election timeout: ten minutes with ticks of 1 ms.
	ElectionTickMax = 600_000
	// CopiesMax bounds how often the network may duplicate one message.
	CopiesMax = 255
	// DiskCopiesMax is the maximum number of disk backups. It keeps the list from which users
	// choose one manageable.
	DiskCopiesMax = 100
	// DelayMax is the longest latency of a message or a write: one minute.
	DelayMax = 60_000 * Millisecond
	// TimeMax is the end of virtual time: one year, far below where sums of times overflow.
	TimeMax = 365 * 24 * 3600 * 1000 * Millisecond
	// SpeedMin and SpeedMax bound the speeds of clocks and disks.
	SpeedMin, SpeedMax Permille = 10, 10_000
	// ClientsMax is the maximum number of simulated clients. The web app shows every client,
	// and concurrent clients make the linearizability check expensive.
	ClientsMax = 20
	// OperationsMax limits ClientOptions.Operations, and AttemptsMax limits
	// ClientOptions.Attempts.
	OperationsMax = 1_000_000
	AttemptsMax   = 1000
	// TickIntervalMax is the longest tick: one second. Real programs use shorter ticks.
	TickIntervalMax = 1000 * Millisecond
	// ClientKeysMax is the maximum number of keys that a client uses: the letters a to z.
	ClientKeysMax = 26
)
