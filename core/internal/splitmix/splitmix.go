package splitmix

// Sum hashes five words to 64 uniformly distributed bits, with one step of the SplitMix64 generator for each word.
func Sum(a, b, c, d, e uint64) uint64 {
	return mix(mix(mix(mix(mix(0, a), b), c), d), e)
}

func mix(h, word uint64) uint64 {
	h += word + 0x9e3779b97f4a7c15
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return h ^ h>>31
}
