// Package english formats counts and lists, and shortens texts, for the web app and the glassraft command. It resembles
// core/internal/english, which packages outside core cannot import.
//
//	english.Count(2, "event")     // 2 events
//	english.Clip("heartbeat", 6) // heart…
package english
