// Package cause holds the table of etcd's known problems. Each row has the log messages that indicate one problem, the
// sentence that describes it in a report, and the remedy. The package is only data: package fact matches log lines
// against the rows, package analysis ranks the matches, and package advice chooses the steps to recommend.
// core/logs/doc.go defines the terms that these packages share.
//
// To add a cause:
//
//  1. Add a row to one of the rows_*.go files. Its position matters, because the first row that matches a line wins.
//  2. Add a sample log as core/logs/testdata/causes/ID.log, with one line for each of the row's messages.
//  3. Run "go test ./core/logs -run Causes -rewrite" to regenerate docs/causes.md, and "make test-etcd" to check that
//     each phrase is in etcd's source.
//  4. If the row sets MayNeed, add a fault to package etcdtest, so that a test carries out the repair.
//
// A line that is not a problem by itself, such as a vote, belongs in fact/table.go instead. A harmless warning belongs
// in fact/secondary.go.
package cause
