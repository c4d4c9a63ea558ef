package script

import (
	"bytes"
	"compress/flate"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
)

// These constants define the format of saved histories, which docs/formats.md describes.
//
// A saved history is a list of lines: events, their origins, seeks ("at N", which moves to the Nth event of the file)
// and fingerprints (hashes of the effects so far). Four things ensure that old files still load correctly after the
// code changes:
//
//   - A file lists every option that differs from core.BaseConfig and core.BaseClient, which never change. So
//     core.Defaults is free to change.
//   - Each random latency, timeout and loss depends only on the seed and on what it is for, such as one message. So
//     adding a random choice doesn't change the others.
//   - A file records the version of the simulator (core.Engine), and core.Corrected recognises the events that a bug in
//     that version affected.
//   - The fingerprints detect any other difference. They don't cover explanations and log lines, which may be reworded.

const (
	saveMagic          = "glassraft history"
	engineKeyword      = "engine"
	seekKeyword        = "at"
	fingerprintKeyword = "fingerprint"

	// fingerprintInterval is the maximum number of events between two fingerprints. After a mismatch, loading drops the
	// events since the previous fingerprint, and their descendants. Fingerprints are therefore denser at the start, so
	// that a short run isn't lost completely.
	fingerprintInterval = 32

	// SaveBytesMax is the maximum size of a saved history, both compressed and
	// uncompressed. It has room for history.EventsMax events of usual length.
	SaveBytesMax = 64 << 20
)

// saveVersion is the version of the format that Save writes.
const saveVersion = "4"

// saveVersions are the versions of the format that Load reads.
var saveVersions = []string{"1", "2", "3", saveVersion}

// ErrDamaged is returned for data that Save didn't write, or that was changed since.
var ErrDamaged = errors.New("damaged history")

// Save returns the whole tree of a history and its current position in the format that Load reads.
func Save(h *history.History) []byte { return NewSaver(h).Bytes() }

// IsSaved reports whether the data starts like the result of Save.
func IsSaved(b []byte) bool { return bytes.HasPrefix(b, []byte(saveMagic+" ")) }

// appendHeader appends the first lines of a saved run.
func appendHeader(text []byte, config core.Config) []byte {
	return fmt.Appendf(text, "%s %d\n%s%v\n", engineKeyword, core.Engine, configVerb, config)
}

// appendEvent appends an event's line, preceded by a seek if its parent is not the previous event, and by any change of
// origin. A fingerprint follows if hasFingerprint says so. (appendSeek adds the fingerprint at the end of a branch.)
func appendEvent(text []byte, h *history.History, id history.EventID) []byte {
	if parent := h.Parent(id); parent != id-1 {
		text = appendSeek(text, h, id-1, parent)
	}
	text = appendOrigin(text, h.Origin(id-1), h.Origin(id))
	text = append(text, h.Event(id).String()...)
	text = append(text, '\n')
	if hasFingerprint(id) {
		text = appendFingerprint(text, h, id)
	}
	return text
}

// hasFingerprint reports whether an event always has a fingerprint, wherever it is in the
// tree: events 1, 2, 4, 8 and 16, and every fingerprintInterval-th.
func hasFingerprint(id history.EventID) bool {
	return id%fingerprintInterval == 0 || id < fingerprintInterval && id&(id-1) == 0
}

// appendSeek appends a line that moves to the event target. It first appends the fingerprint of last, the most recently
// written event, unless last already has one.
func appendSeek(text []byte, h *history.History, last, target history.EventID) []byte {
	if !hasFingerprint(last) {
		text = appendFingerprint(text, h, last)
	}
	return fmt.Appendf(text, "%s %d\n", seekKeyword, target)
}

func appendFingerprint(text []byte, h *history.History, id history.EventID) []byte {
	return fmt.Appendf(text, "%s %s\n", fingerprintKeyword, fingerprintAt(h, id))
}

// fingerprintAt formats the fingerprint after an event. The lower 32 bits are enough to distinguish two runs.
func fingerprintAt(h *history.History, id history.EventID) string {
	return fmt.Sprintf("%08x", uint32(h.Fingerprint(id)))
}

// unpack checks the first line and returns the uncompressed text after it. If the text is longer than SaveBytesMax, it
// returns that much of it.
func unpack(saved []byte) (text string, isCut bool, err error) {
	header, packed, found := bytes.Cut(saved, []byte("\n"))
	rest, ours := strings.CutPrefix(string(header[:min(len(header), 100)]), saveMagic+" ")
	if !found || !ours {
		return "", false, fmt.Errorf("%w: it does not begin with %q", ErrDamaged, saveMagic)
	}
	version, rest, _ := strings.Cut(rest, " ")
	if !slices.Contains(saveVersions, version) {
		return "", false, fmt.Errorf("the saved run has version %q, but this program only reads versions 1 to %s", version, saveVersion)
	}
	sum, size, _ := strings.Cut(rest, " ")
	sum, hasSum := strings.CutPrefix(sum, "crc32=")
	size, hasSize := strings.CutPrefix(size, "bytes=")
	length, err := strconv.ParseUint(size, 10, 32)
	if !hasSum || !hasSize || err != nil {
		return "", false, fmt.Errorf("%w: the first line is %q; expected %s %s crc32=SUM bytes=LENGTH", ErrDamaged, header, saveMagic, version)
	}
	// Reading one extra byte is enough to detect a text that is too long.
	checksum := crc32.NewIEEE()
	all := io.TeeReader(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), int64(length)+1), checksum)
	body, err := io.ReadAll(io.LimitReader(all, SaveBytesMax))
	if err != nil {
		return "", false, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	skipped, err := io.Copy(io.Discard, all)
	if err != nil {
		return "", false, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	gotLength, gotSum := uint64(len(body))+uint64(skipped), fmt.Sprintf("%08x", checksum.Sum32())
	if gotLength != length || gotSum != sum {
		return "", false, fmt.Errorf("%w: %d bytes with crc32=%s (the first line says %d bytes with crc32=%s)", ErrDamaged, gotLength, gotSum, length, sum)
	}
	return string(body), skipped > 0, nil
}
