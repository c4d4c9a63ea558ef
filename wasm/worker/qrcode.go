package main

import (
	"fmt"
	"strings"

	"rsc.io/qr"
)

// quietZone is the width of the blank margin that scanners need around a QR code, in modules (the code's squares).
const quietZone = 4

// encodeQRCode draws a text as a QR code for an SVG. It returns the viewBox, a bar (|), and the path of
// the dark modules, each of which is one unit wide.
func encodeQRCode(text string) ([]byte, error) {
	drawn, err := qr.Encode(text, qr.L) // A screen needs little error correction, and less of it makes the modules larger.
	if err != nil {
		return nil, err
	}
	var path strings.Builder
	for y := range drawn.Size {
		for x := 0; x < drawn.Size; x++ {
			begin := x
			for drawn.Black(x, y) { // Black returns false beyond the end of a row.
				x++
			}
			if x > begin {
				fmt.Fprintf(&path, "M%d %dh%dv1H%dz", begin, y, x-begin, begin)
			}
		}
	}
	return fmt.Appendf(nil, "%d %[1]d %d %[2]d|%s", -quietZone, drawn.Size+2*quietZone, path.String()), nil
}
