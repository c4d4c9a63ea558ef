package wording

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// FileNames returns short, unique names for the files.
func FileNames(logs *reading.Logs) []string {
	return uniqueSuffixes(analysis.Map(logs.Files, func(f reading.File) string { return f.Name }))
}

// anonymousFileNames names each file after the member that wrote it.
func (v *Voice) anonymousFileNames() []string {
	names, count := make([]string, len(v.Cluster.Logs.Files)), map[*analysis.Member]int{}
	for i, id := range v.Cluster.Logs.FileWriters() {
		m := v.Cluster.ByID[id]
		if count[m]++; m == nil {
			names[i] = fmt.Sprintf("log%d", i+1)
			continue
		}
		if names[i] = fmt.Sprintf("S%d", slices.Index(v.Cluster.Members, m)+1); count[m] > 1 {
			names[i] += fmt.Sprintf(" (%d)", count[m])
		}
	}
	return names
}

// uniqueSuffixes shortens each path to the fewest trailing elements that make it unique, and drops ".gz".
// Files in the same folder keep the same number of elements, as in etcd/0.log and etcd/1.log.
func uniqueSuffixes(paths []string) []string {
	same := map[string]int{}
	for _, p := range paths {
		same[strings.TrimSuffix(p, ".gz")]++
	}
	count := map[string]int{} // the number of paths with each suffix
	unpacked := make([]string, len(paths))
	for i, p := range paths {
		if unpacked[i] = strings.TrimSuffix(p, ".gz"); same[unpacked[i]] > 1 {
			unpacked[i] = p
		}
		for _, end := range pathSuffixes(unpacked[i]) {
			count[end]++
		}
	}
	folder := func(p string) string { return p[:strings.LastIndexByte(p, '/')+1] }
	depth := map[string]int{} // for each folder, the index in pathSuffixes of the suffix that its files use
	for _, p := range unpacked {
		all := pathSuffixes(p)
		unique := slices.IndexFunc(all, func(end string) bool { return count[end] == 1 })
		if unique < 0 {
			unique = len(all) - 1
		}
		depth[folder(p)] = max(depth[folder(p)], unique)
	}
	return analysis.Map(unpacked, func(p string) string { return pathSuffixes(p)[depth[folder(p)]] })
}

// pathSuffixes returns the suffixes of a path that begin with a whole element, the shortest first.
func pathSuffixes(path string) (all []string) {
	for i := len(path) - 1; i >= 0; i-- {
		if path[i] == '/' {
			all = append(all, path[i+1:])
		}
	}
	return append(all, path)
}

// listedFilesMax is the maximum number of file names in a sentence. The log folders of a Kubernetes node
// can hold dozens of files.
const listedFilesMax = 3

// ListFiles lists the first few files, and counts the rest.
func ListFiles(names []string) string {
	if n := len(names); n > listedFilesMax {
		names = append(names[:listedFilesMax], english.CountInProse(n-listedFilesMax, "other file"))
	}
	return say.List(names)
}
