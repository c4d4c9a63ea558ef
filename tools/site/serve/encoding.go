package serve

import (
	"strconv"
	"strings"
)

// The names of content codings in HTTP (RFC 9110 §8.4.1).
const (
	codingBrotli   = "br"
	codingGzip     = "gzip"
	codingIdentity = "identity"
)

// chooseCoding picks the coding to which an Accept-Encoding header gives the highest weight; among equals, the one with the
// smallest files. If the client refuses all codings, it gets the plain file, as RFC 9110 §12.5.3 permits.
func chooseCoding(acceptEncoding string) string {
	weights := parseAcceptEncoding(acceptEncoding)
	best, bestWeight := codingIdentity, 0.0
	for _, coding := range []string{codingBrotli, codingGzip, codingIdentity} {
		if weight := codingWeight(weights, coding); weight > bestWeight {
			best, bestWeight = coding, weight
		}
	}
	return best
}

// codingWeight returns the weight of a coding, from 0 (refused) to 1. A coding that the header doesn't name has the weight of *
// or, without a *, is refused. Only the plain file is allowed without being named, as the last choice.
func codingWeight(weights map[string]float64, coding string) float64 {
	for _, name := range []string{coding, "*"} {
		if weight, named := weights[name]; named {
			return weight
		}
	}
	if coding == codingIdentity {
		return 0.0001 // less than any weight that a header can express: weights have three decimals
	}
	return 0
}

// parseAcceptEncoding parses an Accept-Encoding header. An invalid weight counts as 0.
func parseAcceptEncoding(acceptEncoding string) map[string]float64 {
	weights := make(map[string]float64)
	for item := range strings.SplitSeq(acceptEncoding, ",") {
		coding, parameter, weighted := strings.Cut(item, ";")
		coding = strings.ToLower(strings.TrimSpace(coding))
		if coding == "" {
			continue
		}
		weights[coding] = 1
		if weighted {
			text, _ := strings.CutPrefix(strings.ToLower(strings.TrimSpace(parameter)), "q=")
			weight, err := strconv.ParseFloat(text, 64)
			if err != nil {
				weight = 0
			}
			weights[coding] = weight
		}
	}
	return weights
}
