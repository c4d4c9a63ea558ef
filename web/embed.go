package web

import "embed"

// Files are the page's files. tools/site adds the compiled programs, Go's own wasm_exec.js, etcd/raft's
// interaction scripts and embed.html. It also writes the names and sizes of the programs into index.html (the attributes
// data-module... and data-export...), and joins the scripts that a page needs at the same time into one file.
//
//go:embed index.html notes.html reading.html style.css reading.css words.js opening.js patch.js notes.js picture.js shapes.js draw.js download.js export.js embed.js workers.js keep.js worker/offline.js worker/task.js boot.js single.js manifest.json icon.svg icon-512.png
var Files embed.FS

// Words are the files that tools/internal/words reads: the page's own text, its lessons, and the translations of both.
//
//go:embed *.words lessons
var Words embed.FS

// Player is the element for other people's pages, which tools/pack puts into a package with the site.
//
//go:embed player
var Player embed.FS
