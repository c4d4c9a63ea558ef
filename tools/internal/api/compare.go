package main

import (
	"errors"
	"fmt"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// loadFeatures returns the features of the packages that match the patterns.
func loadFeatures(patterns ...string) ([]string, error) {
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes}, patterns...)
	if err != nil {
		return nil, err
	}
	var pkgs []*types.Package
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		pkgs = append(pkgs, p.Types)
	}
	return features(pkgs), nil
}

// missingFeatures returns the features of the releases in dir that are gone or have changed, each after its file's name.
func missingFeatures(dir string, now []string) ([]string, error) {
	released, err := readReleases(dir)
	if err != nil {
		return nil, err
	}
	if len(released) == 0 {
		return nil, fmt.Errorf("no release in %s (run this from the folder that holds go.mod)", dir)
	}
	var missing []string
	for feature, file := range released {
		if !slices.Contains(now, feature) && !slices.Contains(now, widened(feature)) {
			missing = append(missing, file+": "+feature)
		}
	}
	slices.Sort(missing)
	return missing, nil
}

// widened returns a feature that can take another's place: a value's method for a pointer's, or a struct's own field
// for a promoted one.
func widened(feature string) string {
	feature = strings.Replace(feature, ", method (*", ", method (", 1)
	return strings.TrimSuffix(feature, " (promoted)")
}

// readReleases maps each released feature to the name of its file in dir.
func readReleases(dir string) (map[string]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.txt"))
	if err != nil {
		return nil, err
	}
	released := map[string]string{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(string(text)) {
			released[strings.TrimSpace(line)] = filepath.Base(file)
		}
	}
	return released, nil
}

// recordRelease writes the features that no release in dir has into a new file. It never replaces a file.
func recordRelease(dir, release string, now []string) error {
	released, err := readReleases(dir)
	if err != nil {
		return err
	}
	var added strings.Builder
	for _, feature := range now {
		if released[feature] == "" {
			added.WriteString(feature + "\n")
		}
	}
	file, err := os.OpenFile(filepath.Join(dir, release+".txt"), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = file.WriteString(added.String())
	return errors.Join(err, file.Close())
}
