package site

import (
	"encoding/binary"
	"errors"
	"slices"
)

// Go's linker cuts a program's data into up to 100,000 segments, to leave out runs of zeros. Their addresses compress much worse than
// the zeros would, so a program with a single segment is a smaller download.

const (
	wasmHeaderBytes = 8
	dataSectionID   = 11
	opI32Const      = 0x41
	opEnd           = 0x0b
	dataBytesMax    = 64 << 20
)

var errUnknownLayout = errors.New("site: the program's data is not laid out as Go's linker does it")

// joinSegments returns a program that starts with the same memory as the given one, from one data segment.
func joinSegments(program []byte) ([]byte, error) {
	r := wasmReader{rest: program}
	joined := slices.Clone(r.bytes(wasmHeaderBytes))
	for len(r.rest) > 0 && !r.failed {
		id := r.number()
		section := r.bytes(r.number())
		if id == dataSectionID {
			memory, ok := initialMemory(section)
			if !ok {
				return nil, errUnknownLayout
			}
			section = appendSized([]byte{1, 0, opI32Const, 0, opEnd}, memory) // one segment, in memory 0 at address 0
		}
		joined = appendSized(binary.AppendUvarint(joined, id), section)
	}
	if r.failed {
		return nil, errUnknownLayout
	}
	return joined, nil
}

// initialMemory returns the memory that a data section describes.
func initialMemory(section []byte) (memory []byte, ok bool) {
	r := wasmReader{rest: section}
	for range r.number() {
		isActive := r.number() == 0 && r.number() == opI32Const
		address := r.number()
		if !isActive || r.number() != opEnd || address > dataBytesMax {
			return nil, false
		}
		data := r.bytes(r.number())
		missing := int(address) + len(data) - len(memory)
		memory = append(memory, make([]byte, max(missing, 0))...)
		copy(memory[address:], data)
	}
	return memory, !r.failed && len(r.rest) == 0
}

func appendSized(to, content []byte) []byte {
	return append(binary.AppendUvarint(to, uint64(len(content))), content...)
}

// wasmReader reads the numbers and byte strings of a WebAssembly module. Past its end, it returns zero values.
type wasmReader struct {
	rest   []byte
	failed bool
}

func (r *wasmReader) number() uint64 {
	n, length := binary.Uvarint(r.rest)
	r.failed = r.failed || length <= 0
	r.rest = r.rest[max(length, 0):]
	return n
}

func (r *wasmReader) bytes(count uint64) []byte {
	if count > uint64(len(r.rest)) {
		r.failed = true
		return nil
	}
	read := r.rest[:count]
	r.rest = r.rest[count:]
	return read
}
