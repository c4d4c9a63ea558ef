// Package fakesite builds a tiny site without compiling anything, for tests of how sites are written and served.
package fakesite
