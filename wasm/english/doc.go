// Package english formats counts and lists, and shortens texts for the page and the command. The engine has a similar package,
// core/internal/english, which packages outside core cannot import.
//
//	english.Count(2, "event")     // 2 events
//	english.Clip("heartbeat", 6) // heart…
package english
