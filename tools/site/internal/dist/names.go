package dist

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// These files have no hash in their names, because people, other sites or the page itself refer to them.
const (
	IndexName    = "index.html"
	EmbedName    = "embed.html"
	NotesName    = "notes.html"
	LicencesName = "licences.txt"
	PlayerName   = "player.js"

	// ServiceWorkerName must be next to the pages, and must never change: browsers look for a new version at this address.
	ServiceWorkerName = "offline.js"
)

// FixedNames lists all files without a hash in their names. Every site has them.
var FixedNames = slices.Concat([]string{
	IndexName, EmbedName, NotesName, ServiceWorkerName, LicencesName, PlayerName,
}, DocPageNames)

// formerFixedNames are in the reports of builds up to release 1.5. A build in such a folder deletes these files.
var formerFixedNames = []string{"lessons/index.json", "lessons/questions.json", "challenges/index.json", "scripts/index.json"}

// These files get a hash in their names; the constants are the names without it.
const (
	ProgramSource  = "glassraft.wasm" // the page's Go program
	ManifestSource = "manifest.json"  // the web app manifest, with which browsers install the page
)

// FirstScreenPrefix begins the names of the screens that links show while the program loads. Only a page that comes over the
// network needs them.
const FirstScreenPrefix = "first/"

// HashLength is how many hexadecimal digits of a file's SHA-256 its name contains: enough to tell any two versions apart.
const HashLength = 12

// Asset is a file of the site before compression.
type Asset struct {
	Source string // the name without the hash
	Name   string
	Data   []byte
}

// Hashed returns an asset that browsers may cache forever, because its name changes with its bytes.
func Hashed(source string, data []byte) Asset { return Asset{source, hashedName(source, data), data} }

// Fixed returns an asset with one of the [FixedNames].
func Fixed(name string, data []byte) Asset { return Asset{name, name, data} }

// hashedNamePattern matches the names that hashedName returns, with or without the suffix of a compressed variant.
var hashedNamePattern = regexp.MustCompile(`\.[0-9a-f]{12}\.[a-z]+(\.br|\.gz)?$`)

// IsHashed reports whether a file's name contains a hash.
func IsHashed(name string) bool { return hashedNamePattern.MatchString(name) }

// hashedName puts the hash of a file's bytes before its last suffix: style.css becomes style.0123456789ab.css.
func hashedName(source string, text []byte) string {
	sum := sha256.Sum256(text)
	return nameWithHash(source, hex.EncodeToString(sum[:]))
}

func nameWithHash(source, sum string) string {
	suffix := path.Ext(source)
	return strings.TrimSuffix(source, suffix) + "." + sum[:HashLength] + suffix
}

// hasValidName reports whether a build could have given the file its name. Such a name never leads out of the site's folder.
func hasValidName(f File) bool {
	switch {
	case slices.Contains(FixedNames, f.Name), slices.Contains(formerFixedNames, f.Name):
		return f.Name == f.Source
	case len(f.SHA256) != hex.EncodedLen(sha256.Size):
		return false
	}
	isInFolder := f.Name == path.Clean(f.Name) && filepath.IsLocal(filepath.FromSlash(f.Name))
	return isInFolder && f.Name == nameWithHash(f.Source, f.SHA256)
}
