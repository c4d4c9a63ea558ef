package logs_test

import (
	"fmt"
	"os"

	"glassraft/core/logs"
)

func Example() {
	r := logs.NewReader()
	for _, name := range []string{"etcd-1.log.gz", "etcd-2.log.gz"} {
		if err := readFile(r, name); err != nil {
			panic(err)
		}
	}
	reports, err := r.Explain(logs.Options{})
	if err != nil {
		panic(err)
	}
	for _, claim := range provenSummary(reports[0]) {
		fmt.Println(claim)
	}
	// Output:
	// The leader, etcd-2, stopped suddenly, so the cluster had no leader for 1.4 s. [etcd-1.log:80]
	// etcd-1 became the leader at 16:06:16.755. No later election appears in etcd's logs, which end at 16:06:24. [etcd-1.log:97]
}

func readFile(r *logs.Reader, name string) error {
	file, err := os.Open("testdata/leader-killed/" + name)
	if err != nil {
		return err
	}
	defer file.Close()
	return r.Read(name, file)
}

// provenSummary returns a report's summary without its guesses.
func provenSummary(report *logs.Report) (proven []logs.Claim) {
	for _, claim := range report.Summary {
		if !claim.Guess {
			proven = append(proven, claim)
		}
	}
	return proven
}
