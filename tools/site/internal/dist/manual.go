package dist

// DocPage is a page of the manual, which the build renders from a file in docs.
type DocPage struct {
	Name  string // of the file, without its extension
	Group string // its heading in the navigation; "" if it is not listed there
}

// FileName returns the page's name in the site.
func (p DocPage) FileName() string { return p.Name + ".html" }

// These are the parts of the manual that have no file in docs. The last two get a hash in their names.
const (
	DriverSourcePage = "driver-source"
	DocIndexSource   = "help-index.json"
	DocPictureSource = "page.png"
)

// DocPages lists the manual in the order of its navigation. Other sites link to these pages, so their names stay.
var DocPages = []DocPage{
	{"help", ""},
	{"page", "Students"},
	{"differences", "Students"},
	{"teaching", "Teachers"},
	{"lessons", "Teachers"},
	{"challenges", "Teachers"},
	{"grading", "Teachers"},
	{"hosting", "Teachers"},
	{"logs", "Engineers"},
	{"recovery", "Engineers"},
	{"scripts", "Engineers"},
	{"find", "Engineers"},
	{"library", "Engineers"},
	{"driver", "Engineers"},
	{DriverSourcePage, ""},
	{"library-faults", "Engineers"},
	{"language", "Reference"},
	{"causes", "Reference"},
	{"contributing", "Contributors"},
	{"formats", "Contributors"},
	{"measurements", "Contributors"},
}

// DocPageNames are the names of the DocPages in the site.
var DocPageNames = func() (names []string) {
	for _, p := range DocPages {
		names = append(names, p.FileName())
	}
	return names
}()
