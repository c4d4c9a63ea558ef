package web

import "embed"

// Files holds the folder src: the page's HTML, style sheets, icons and ES modules. tools/site bundles them.
//
//go:embed src
var Files embed.FS

// Words holds the files that tools/internal/words reads: the page's own text, its lessons and challenges, and their translations.
//
//go:embed *.words lessons challenges
var Words embed.FS

// Player holds the custom element <glassraft-player>, which tools/pack puts into a package with the site.
//
//go:embed player
var Player embed.FS
