package fsm

// WithoutBuffers returns the machine's state without the buffers for appends, which only save time and memory.
func (kv KV) WithoutBuffers() KV {
	kv.appended = nil
	return kv
}
