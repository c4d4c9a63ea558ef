// Package logged reads decisions from the lines that the library logs, where no other effect shows them. It makes no text.
//
//	if logged.Contains(effects, logged.InLease) { ... }
package logged
