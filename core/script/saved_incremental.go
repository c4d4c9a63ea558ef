package script

import (
	"bytes"
	"compress/flate"
	"fmt"
	"hash/crc32"
	"io"

	"glassraft/core/history"
)

// Saver saves a growing history repeatedly, in the format of Save. It keeps the compressed data, so that each save
// costs only as much as the new events.
type Saver struct {
	h           *history.History
	lastWritten history.EventID // the last event that has been written to flushed or tail

	// flushed is the compressed text so far. It ends at a byte boundary, so that more data can follow.
	// sum and length are the checksum and length of the uncompressed text.
	flushed     bytes.Buffer
	sum         uint32
	length      int
	flushWriter *flate.Writer

	// tail is the uncompressed text after flushed. Each save compresses it again, using the end of the
	// flushed text as the dictionary, which a decompressor has in its window at that point.
	tail       []byte
	tailWriter *flate.Writer // the compressor for tail; nil if it must be created with a new dictionary
	dictionary []byte        // the end of the flushed text
}

// tailBytesMax is the maximum size of the text that is compressed at each save, in
// bytes. It is the size of deflate's window.
const tailBytesMax = 32 << 10

// NewSaver returns a Saver for a history. Events must not be undone
// (history.Try) once Bytes has saved them.
func NewSaver(h *history.History) *Saver {
	s := &Saver{h: h, tail: appendHeader(nil, h.Config())}
	s.flushWriter = newCompressor(&s.flushed, nil)
	return s
}

// Bytes returns the current history in the format of Save.
func (s *Saver) Bytes() []byte {
	for int(s.lastWritten) < s.h.Len() {
		s.tail = appendEvent(s.tail, s.h, s.lastWritten+1)
		s.lastWritten++
		if len(s.tail) >= tailBytesMax {
			s.flush()
		}
	}
	// The final seek and the question are part of this save only, so they must not stay in the tail.
	size := len(s.tail)
	s.tail = appendWhatIf(appendSeek(s.tail, s.h, s.lastWritten, s.h.At()), s.h.WhatIf())
	last := s.tail
	s.tail = s.tail[:size]

	var out bytes.Buffer
	sum := crc32.Update(s.sum, crc32.IEEETable, last)
	fmt.Fprintf(&out, "%s %s crc32=%08x bytes=%d\n", saveMagic, saveVersion, sum, s.length+len(last))
	out.Write(s.flushed.Bytes())
	if s.tailWriter == nil {
		s.tailWriter = newCompressor(&out, s.dictionary)
	} else {
		s.tailWriter.Reset(&out)
	}
	_, err := s.tailWriter.Write(last)
	mustWrite(err)
	mustWrite(s.tailWriter.Close())
	return out.Bytes()
}

// flush compresses the tail and appends it to flushed.
func (s *Saver) flush() {
	_, err := s.flushWriter.Write(s.tail)
	mustWrite(err)
	mustWrite(s.flushWriter.Flush())
	s.sum = crc32.Update(s.sum, crc32.IEEETable, s.tail)
	s.length += len(s.tail)
	s.dictionary = append(s.dictionary[:0], s.tail[len(s.tail)-tailBytesMax:]...)
	s.tail, s.tailWriter = s.tail[:0], nil
}

// newCompressor returns a compressor that writes to memory. dictionary is the text that a reader has
// already decompressed.
func newCompressor(w io.Writer, dictionary []byte) *flate.Writer {
	const level = 8 // Go's default level makes a run a fifth larger, and the browser's storage is small.
	c, err := flate.NewWriterDict(w, level, dictionary)
	mustWrite(err)
	return c
}

func mustWrite(err error) {
	if err != nil {
		panic("invariant: writing to memory failed: " + err.Error())
	}
}
