package quote

import "strings"

const (
	hiddenToken = "(token left out)"
	// tokenBytesMin is the length of the random part of etcd's simple tokens. The words of an error are shorter.
	tokenBytesMin = 16
	// wordEnds are the characters that surround a value in JSON, in protobuf's text format and in a sentence.
	wordEnds = " \t\n\"'`\\,;:=&<>()[]{}"
)

// HideTokens replaces the authentication tokens in a text from a log. Even a token that one member has rejected may be
// valid on another.
func HideTokens(text string) string {
	var b strings.Builder
	key, separator := "", ""
	for len(text) > 0 {
		end := strings.IndexAny(text, wordEnds)
		if end < 0 {
			end = len(text)
		}
		word, rest := text[:end], strings.TrimLeft(text[end:], wordEnds)
		if looksLikeToken(word) || announcesToken(key, separator) && len(word) >= tokenBytesMin {
			b.WriteString(hiddenToken)
		} else {
			b.WriteString(word)
		}
		key, separator, text = word, text[end:len(text)-len(rest)], rest
		b.WriteString(separator)
	}
	return b.String()
}

// looksLikeToken reports whether a word is a JWT, or one of etcd's simple tokens: 16 letters, a dot and an index.
func looksLikeToken(word string) bool {
	random, index, _ := strings.Cut(strings.TrimRight(word, "."), ".")
	// The first two parts of a JWT begin with {" in base64. The second gives away a token inside a path or a URL.
	isJWT := (strings.HasPrefix(word, "eyJ") || strings.Contains(word, ".eyJ")) && len(word) >= tokenBytesMin
	isNumber := index != "" && strings.Trim(index, "0123456789") == ""
	isLetters := !strings.ContainsFunc(strings.ToLower(random), func(c rune) bool { return c < 'a' || c > 'z' })
	return isJWT || len(random) == tokenBytesMin && isLetters && isNumber
}

// announcesToken reports whether a token follows, as after "token:" or "Bearer". A flag's value, such as that of
// --initial-cluster-token, is no secret, and can explain a problem.
func announcesToken(key, separator string) bool {
	key = strings.ToLower(key)
	isSetting := strings.HasPrefix(key, "--auth") || strings.HasSuffix(key, "cluster-token") || strings.HasSuffix(key, "cluster_token")
	return key == "bearer" || strings.HasSuffix(key, "token") && !isSetting && strings.ContainsAny(separator, ":=")
}
