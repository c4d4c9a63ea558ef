package record

import (
	"bytes"
	"errors"
	"regexp"
)

// NoLog is the error for a file that is recognised as something other than a log, such as etcd's database. Such a file
// doesn't count as a log that could not be read. The string says what the file is.
type NoLog string

func (n NoLog) Error() string { return "it is not a log, but " + string(n) }

// fileType is a binary file format, recognised by the magic bytes at an offset.
type fileType struct {
	name   string
	offset int
	magic  string
	err    error // why such a file cannot be read, and what to do; nil if it can be read
}

func compressedWith(name, magic, command string) fileType {
	return fileType{name, 0, magic, errors.New("it is compressed with " + name + " (unpack it with " + command + ")")}
}

var fileTypes = []fileType{
	{name: "gzip", magic: "\x1f\x8b"},
	{name: "bzip2", offset: 4, magic: "1AY&SY"},
	{name: "zip", magic: "PK\x03\x04"},
	{name: "zip", magic: "PK\x05\x06"},
	{name: "tar", offset: 257, magic: "ustar\x00"},
	{name: "tar", offset: 257, magic: "ustar  \x00"},
	compressedWith("xz", "\xfd7zXZ\x00", "xz -dk FILE"),
	compressedWith("lzma", "\x5d\x00\x00\x80\x00", "xz -dk FILE"),
	compressedWith("zstd", "\x28\xb5\x2f\xfd", "zstd -d FILE"),
	compressedWith("lz4", "\x04\x22\x4d\x18", "lz4 -d FILE"),
	compressedWith("compress", "\x1f\x9d", "uncompress FILE"),
	compressedWith("7-Zip", "7z\xbc\xaf\x27\x1c", "7z x FILE"),
	compressedWith("RAR", "Rar!\x1a\x07", "unrar x FILE"),
	{"journal", 0, "LPKSHHRH", errors.New("it is a binary systemd journal (convert it to text with journalctl --file FILE -o short-iso-precise > host.txt)")},
	{"bbolt", 16, "\xed\xda\x0c\xed", NoLog("a bbolt database, such as etcd's db or a snapshot of it (etcdutl snapshot status FILE describes it)")},
	// A WAL file begins with an 8-byte length, followed by a checksum record.
	{"WAL", 8, "\x08\x04\x10", NoLog("an etcd WAL file, which holds etcd's data (etcd-dump-logs DATA-DIR prints it)")},
}

// UTF-16 without a byte order mark isn't read. It is recognised only so that the error can name the cause.
var (
	asciiInUTF16  = regexp.MustCompile(`^\x00?([\t-~]\x00){4}`)
	unmarkedUTF16 = fileType{name: "UTF-16", err: errors.New("it is in UTF-16 without a byte order mark (save it as UTF-8)")}
)

// HeadBytes is how much of a file MayBeLog needs.
const HeadBytes = 4 << 10

// fileTypeOf returns the type of a file that begins with head, or nil.
func fileTypeOf(head []byte) *fileType {
	for i, f := range fileTypes {
		if len(head) > f.offset && bytes.HasPrefix(head[f.offset:], []byte(f.magic)) {
			return &fileTypes[i]
		}
	}
	if asciiInUTF16.Match(head) {
		return &unmarkedUTF16
	}
	return nil
}

// MayBeLog reports whether a file that begins with head is text, or has a type that Walk recognises. Control characters
// other than white space, backspace, escape and NUL mark a file as binary. NUL bytes are allowed because logrotate
// leaves them at the start of a log when it truncates a file that is in use.
func MayBeLog(head []byte) bool {
	if fileTypeOf(head) != nil || hasUTF16Mark(head) {
		return true
	}
	isControl := func(c rune) bool { return c > 0 && c < '\b' || c > '\r' && c < ' ' && c != '\x1b' }
	return !bytes.ContainsFunc(head, isControl)
}
