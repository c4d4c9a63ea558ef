package fsm

// WithoutBuffers returns the machine's state without the buffers for appends, which only save time and memory.
func (kv KV) WithoutBuffers() KV {
	kv.appended = nil
	return kv
}

// ListUsages returns the verbs as error messages list them.
var ListUsages = listUsages

// Operands reports which operands a verb takes after the key.
func Operands(verb Verb) (old, value bool) {
	rule, _ := syntaxOf(verb)
	return rule.old, rule.value
}
