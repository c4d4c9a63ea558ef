package serve

import (
	"net/http"

	"glassraft/tools/site/internal/dist"
)

// DraftHandler serves a draft until the whole site is built. A request for a file that the draft lacks waits for that.
type DraftHandler struct {
	files   server
	missing map[string]string // the sources of the draft's empty files, by their paths

	finished chan struct{} // closed once the next two fields are set
	whole    http.Handler
	report   dist.Report
}

// NewDraftHandler returns a handler for a draft.
func NewDraftHandler(draft dist.Draft) *DraftHandler {
	h := &DraftHandler{missing: map[string]string{}, finished: make(chan struct{})}
	h.files, _ = newServer(draft.Contents)
	delete(h.files, "/"+dist.ServiceWorkerName) // A browser must not keep the draft for offline use.
	for _, file := range draft.Report.Files {
		if file.Raw == 0 {
			h.missing["/"+file.Name] = file.Source
			delete(h.files, "/"+file.Name)
		}
	}
	return h
}

// Finish switches to the whole site, which a build has written into dir.
func (h *DraftHandler) Finish(dir string, report dist.Report) (err error) {
	if h.whole, err = Handler(dir); err != nil {
		return err
	}
	h.report = report
	close(h.finished)
	return nil
}

func (h *DraftHandler) isFinished() bool {
	select {
	case <-h.finished:
		return true
	default:
		return false
	}
}

// ServeHTTP answers GET and HEAD.
func (h *DraftHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// A page from the draft may still request its scripts. Hashed files never change, so keep serving them.
	_, isInDraft := h.files[r.URL.Path]
	if isInDraft && (dist.IsHashed(r.URL.Path) || !h.isFinished()) {
		h.files.ServeHTTP(w, r)
		return
	}
	select {
	case <-r.Context().Done():
		return
	case <-h.finished:
	}
	if file, found := h.report.Of(h.missing[r.URL.Path]); found {
		// Every draft uses this name. If we served the program under it, browsers would cache this build's program forever.
		http.Redirect(w, r, "/"+file.Name, http.StatusTemporaryRedirect)
		return
	}
	h.whole.ServeHTTP(w, r)
}
