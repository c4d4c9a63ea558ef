package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestATeacherIsAskedAboutTextThatLooksLikeAComment(t *testing.T) {
	t.Parallel()
	const line = "say The node is back. # remind them of the exam"
	p := openPage(t)
	p.menu("lesson-new")
	p.WaitUntil(t, "document.activeElement === "+query(testID("script-input")))
	text := quoted(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+line+"\n")
	evaluate[any](p, `((field) => { field.value = `+text+`; field.dispatchEvent(new Event("input", { bubbles: true })); })(`+query(testID("script-input"))+`)`)
	p.WaitUntil(t, query(testID("script-finding"))+`?.textContent.startsWith("line 3: note: students will see")`)

	p.openShare()
	p.waitText("share-quote", "line 3: "+line)
	require.Empty(t, evaluate[string](p, "location.hash"))
	p.tabTo("share-edit")
	p.key("\r")
	p.WaitUntil(t, "document.activeElement === "+query(testID("script-input")))

	p.openShare()
	p.tabTo("share-anyway")
	p.key("\r")
	p.WaitUntil(t, "document.activeElement === "+query(testID("share-lesson")))
}
