// Package scenetest looks at the picture of the page, for the tests of each feature's drawing.
//
// Read elements.go (finding elements and their texts) first. setups.go has pages in common states, and properties.go what holds for
// every scene.
//
//	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.SelectNode, Arg: "1"})
//	require.Contains(t, scenetest.TextIn(scene.Draw(m), "inspect"), "leader in term 1")
package scenetest
