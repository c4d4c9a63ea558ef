package logs

import (
	"glassraft/core/logs/internal/timeline"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
)

// Recordings returns the whole timeline of each cluster in the logs. An account has only the last moments.
func (r *Reader) Recordings(o Options) (all []*recording.Recording) {
	for _, d := range r.analyse() {
		v, done := wording.NewVoice(d, o.Anonymous)
		all = append(all, timeline.Moments(v))
		done()
	}
	return all
}
