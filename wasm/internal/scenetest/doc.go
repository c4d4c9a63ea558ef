// Package scenetest inspects scenes (the page's virtual DOM), for the tests of each feature's drawing code.
//
// Read elements.go (finding elements and their texts) first. setups.go creates pages in common states, and
// properties.go checks the invariants of every scene.
//
//	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.SelectNode, Arg: "1"})
//	require.Contains(t, scenetest.TextIn(scene.Draw(m), "inspect"), "leader in term 1")
package scenetest
