package cli

import (
	"flag"
	"fmt"
	"strings"
)

// Shells are those for which Completion writes a script.
var Shells = []string{"bash", "zsh", "fish"}

// completion is what a shell can offer after a subcommand.
type completion struct {
	Subcommand
	flags []*flag.Flag
}

// words returns the names for the value of a flag, or for the arguments if flagName is empty. They need no quoting.
func (c completion) words(flagName string) string {
	if names := c.Completions[flagName]; names != nil {
		return strings.Join(names(), " ")
	}
	return ""
}

// Completion returns the script with which a shell completes the program's command lines.
func (p Program) Completion(shell string) (string, error) {
	help := Subcommand{Name: "help", Summary: "show the examples and flags of a subcommand", Completions: map[string]func() []string{"": p.names}}
	var all []completion
	for _, s := range p.Subcommands {
		flags := flag.NewFlagSet(s.Name, flag.ContinueOnError)
		s.Prepare(flags)
		c := completion{Subcommand: s}
		flags.VisitAll(func(f *flag.Flag) { c.flags = append(c.flags, f) })
		all = append(all, c)
	}
	all = append(all, completion{Subcommand: help})
	switch shell {
	case "bash":
		return bashCompletion(all), nil
	case "zsh":
		return zshCompletion(all), nil
	case "fish":
		return fishCompletion(all), nil
	}
	return "", UsageError("unknown shell %q; expected one of %s", shell, strings.Join(Shells, ", "))
}

// summaryOf returns a description up to its first semicolon or full stop, without the characters that mean something to a shell.
func summaryOf(text string) string {
	text, _, _ = strings.Cut(text, "; ")
	text, _, _ = strings.Cut(text, ". ")
	return strings.NewReplacer("`", "", "'", "’", `"`, "", "[", "(", "]", ")", `\`, "", "$", "").Replace(text)
}

func bashCompletion(all []completion) string {
	var cases strings.Builder
	var subcommands []string
	for _, c := range all {
		subcommands = append(subcommands, c.Name)
		if len(c.flags) == 0 && c.TakesFiles == nil {
			fmt.Fprintf(&cases, "    '%s '*) words='%s' files=no ;;\n", c.Name, c.words(""))
			continue
		}
		var flags []string
		for _, f := range c.flags {
			flags = append(flags, "-"+f.Name)
			if !isBoolFlag(f) {
				fmt.Fprintf(&cases, "    '%s -%s '*) words='%s' ;;\n", c.Name, f.Name, c.words(f.Name))
			}
		}
		fmt.Fprintf(&cases, "    '%s '*' -'*) words='%s' ;;\n", c.Name, strings.Join(flags, " "))
		fmt.Fprintf(&cases, "    '%s '*) words='%s' ;;\n", c.Name, c.words(""))
	}
	return fmt.Sprintf(bashScript, strings.Join(subcommands, " "), &cases)
}

// bashScript offers names and files together, unless the subcommand takes no files. For a word that begins with a dash, it offers flags.
const bashScript = `_glassraft() {
  local current=${COMP_WORDS[COMP_CWORD]} words file files=yes
  if [[ $COMP_CWORD == 1 ]]; then
    compopt +o filenames 2>/dev/null # A folder may have the name of a subcommand.
    COMPREPLY=($(compgen -W '%s' -- "$current"))
    return
  fi
  case "${COMP_WORDS[1]} ${COMP_WORDS[COMP_CWORD-1]/#--/-} $current" in
%s  esac
  COMPREPLY=($(compgen -W "$words" -- "$current"))
  if [[ $files == no ]]; then
    compopt +o filenames 2>/dev/null
    return 0
  fi
  while IFS= read -r file; do
    COMPREPLY+=("$file")
  done < <(compgen -f -- "$current")
}
complete -o filenames -F _glassraft glassraft
`

func zshCompletion(all []completion) string {
	offer := func(words string) string {
		if words == "" {
			return "_files"
		}
		return "{compadd -- " + words + "; _files}"
	}
	var subcommands, cases strings.Builder
	for _, c := range all {
		fmt.Fprintf(&subcommands, "      '%s:%s'\n", c.Name, summaryOf(c.Summary))
		fmt.Fprintf(&cases, "    %s) _arguments", c.Name)
		for _, f := range c.flags {
			value := ""
			if !isBoolFlag(f) {
				value = ":value:" + offer(c.words(f.Name))
			}
			fmt.Fprintf(&cases, " \\\n      '*-%s[%s]%s'", f.Name, summaryOf(f.Usage), value)
		}
		fmt.Fprintf(&cases, " \\\n      '*:argument:%s' ;;\n", offer(c.words("")))
	}
	return fmt.Sprintf(zshScript, &subcommands, &cases)
}

// zshScript works when it is sourced, and as the file _glassraft in a folder of fpath.
const zshScript = `#compdef glassraft
_glassraft() {
  if (( CURRENT == 2 )); then
    local -a subcommands=(
%s    )
    _describe subcommand subcommands
    return
  fi
  shift words
  (( CURRENT-- ))
  case $words[1] in
%s  esac
}
if [[ $funcstack[1] == _glassraft ]]; then
  _glassraft "$@"
else
  compdef _glassraft glassraft
fi
`

func fishCompletion(all []completion) string {
	var b strings.Builder
	b.WriteString("function __glassraft_is\n  set -l words (commandline -opc)\n  test \"$words[2]\" = $argv[1]\nend\n")
	for _, c := range all {
		fmt.Fprintf(&b, "complete -c glassraft -n __fish_use_subcommand -f -a %s -d '%s'\n", c.Name, summaryOf(c.Summary))
		start := fmt.Sprintf("complete -c glassraft -n '__glassraft_is %s'", c.Name)
		for _, f := range c.flags {
			value := ""
			if !isBoolFlag(f) {
				value = fmt.Sprintf(" -r -a '%s'", c.words(f.Name))
			}
			fmt.Fprintf(&b, "%s -o %s%s -d '%s'\n", start, f.Name, value, summaryOf(f.Usage))
		}
		if words := c.words(""); words != "" {
			fmt.Fprintf(&b, "%s -a '%s'\n", start, words)
		}
	}
	return b.String()
}
