// Package player lists the files of the npm package glassraft-player: the element <glassraft-player> for other people's pages
// (web/player) and a built site next to it. tools/pack makes the archive.
//
//	files, err := player.Files(os.DirFS("dist"), "1.2.3")
package player
