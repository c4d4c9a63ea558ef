package web

// These are the paths of etcd/raft's interaction scripts and of the list of them, relative to the page.
const (
	ScriptsFolder = "scripts/"
	ScriptsIndex  = ScriptsFolder + "index.json"
)

// Script is an entry of the list at ScriptsIndex, which tools/site writes and the page reads.
type Script struct {
	Name  string `json:"name"`  // the file name without its extension, such as campaign_learner_must_vote
	File  string `json:"file"`  // its path, relative to the page
	Title string `json:"title"` // the first sentence of the script's own comments, or Name if it has none
	Group string `json:"group"` // its topic, such as Elections; scripts with the same topic are adjacent
	About string `json:"about"` // a description of the script, from tools/site/scripts.txt
}
