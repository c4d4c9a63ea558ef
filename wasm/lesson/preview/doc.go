// Package preview shows the cluster at the step of a lesson that the user is writing. The picture is a session.Recording of one
// frame, so the run behind it stays as it is. Package editor has the text.
//
//	if preview.IsStale() {
//		err = preview.Update()
//	}
package preview
