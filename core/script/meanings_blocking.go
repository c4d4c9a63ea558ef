package script

import (
	"strings"

	"glassraft/core"
)

// meantValue returns the value that gives an option the meaning that it had in a release.
func meantValue(m Meanings, name, value string) string {
	isOn := value == "" || value == "true"
	if option, early, _ := strings.Cut(core.EarlySaves, "="); name == option && isOn && m.UpTo(Meanings17) {
		return early
	}
	return value
}
