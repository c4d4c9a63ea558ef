// Package paged has an array that is cheap to clone. It suits records that grow during a run, because core/history
// clones them at each checkpoint. The array never shrinks.
//
//	var terms paged.Array[core.Term]
//	*terms.At(7) = 2
//	copied := terms.Clone()
package paged
