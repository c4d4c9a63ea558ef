// Package paged has an array for records that grow with a run, and that a history copies at each checkpoint. It never shrinks.
//
//	var terms paged.Array[core.Term]
//	*terms.At(7) = 2
//	copied := terms.Clone()
package paged
