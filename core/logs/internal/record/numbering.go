package record

import "sort"

// Numbering maps Record.Line, which counts lines in the order in which they were written, to the lines of the file.
// Its zero value maps each line to itself.
type Numbering struct {
	runs []numberRun
	// Lines is the number of lines in the file.
	Lines int
	// Counted is true if several entries share a line, so that the numbers count entries.
	Counted bool
}

// numberRun is a range of lines whose numbers in the file are evenly spaced.
type numberRun struct{ line, number, step int32 }

func (r numberRun) numberOf(line int) int { return int(r.number) + (line-int(r.line))*int(r.step) }

func (n *Numbering) add(line, number int) {
	if len(n.runs) > 0 {
		last := &n.runs[len(n.runs)-1]
		if line == int(last.line)+1 {
			last.step = int32(number) - last.number
		}
		if last.numberOf(line) == number {
			return
		}
	}
	n.runs = append(n.runs, numberRun{int32(line), int32(number), 1})
}

// InFile returns the number by which a report cites a line.
func (n Numbering) InFile(line int) int {
	i := sort.Search(len(n.runs), func(i int) bool { return int(n.runs[i].line) > line })
	if i == 0 {
		return line
	}
	return n.runs[i-1].numberOf(line)
}
