package site

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"glassraft/web"
)

// hashLetters is how many hexadecimal digits of a file's SHA-256 its name contains: enough to tell any two versions apart.
const hashLetters = 12

// hashedNames matches the names that hashedName returns, with or without the suffix of a compressed form.
var hashedNames = regexp.MustCompile(`\.[0-9a-f]{12}\.[a-z]+(\.br|\.gz)?$`)

// fixedNames are the files without a hash in their names, because people, other sites and the page refer to them.
var fixedNames = append([]string{indexName, embedName, notesName, offlineName, licencesName, web.LessonsIndex, web.ScriptsIndex}, readingNames...)

// hashedName puts the hash of a file's bytes before its last suffix: style.css becomes style.0123456789ab.css.
func hashedName(source string, text []byte) string {
	sum := sha256.Sum256(text)
	return nameWith(source, hex.EncodeToString(sum[:]))
}

func nameWith(source, sum string) string {
	suffix := path.Ext(source)
	return strings.TrimSuffix(source, suffix) + "." + sum[:hashLetters] + suffix
}

// wellNamed reports whether a build could have given the file its name. Such a name never leads out of the site's folder.
func wellNamed(f File) bool {
	switch {
	case slices.Contains(fixedNames, f.Name):
		return f.Name == f.Source
	case len(f.SHA256) != hex.EncodedLen(sha256.Size):
		return false
	}
	return f.Name == nameWith(f.Source, f.SHA256) && f.Name == path.Clean(f.Name) && filepath.IsLocal(filepath.FromSlash(f.Name))
}
