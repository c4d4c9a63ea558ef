package main

import (
	"fmt"
	"slices"
	"strings"
)

// platform is a build target: a GOOS and a GOARCH.
type platform struct{ os, arch string }

var platforms = []platform{
	{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "arm64"}, {"darwin", "amd64"}, {"windows", "amd64"},
}

func (p platform) String() string { return p.os + "/" + p.arch }

// executableName returns the file name of the program.
func (p platform) executableName() string {
	if p.os == "windows" {
		return "glassraft.exe"
	}
	return "glassraft"
}

// parsePlatforms returns the platforms in a comma-separated list, or all of them if the list is empty.
func parsePlatforms(list string) ([]platform, error) {
	if list == "" {
		return platforms, nil
	}
	var chosen []platform
	for name := range strings.SplitSeq(list, ",") {
		i := slices.IndexFunc(platforms, func(p platform) bool { return p.String() == name })
		if i < 0 {
			return nil, fmt.Errorf("-platforms: unknown platform %q: want some of %s", name, joinPlatforms(platforms))
		}
		chosen = append(chosen, platforms[i])
	}
	return chosen, nil
}

func joinPlatforms(platforms []platform) string {
	var all []string
	for _, p := range platforms {
		all = append(all, p.String())
	}
	return strings.Join(all, ",")
}
