package logs_test

import (
	"fmt"
	"os"

	"glassraft/core/logs"
)

func Example() {
	r := logs.NewReader()
	for _, name := range []string{"etcd-1.log.gz", "etcd-2.log.gz"} {
		file, err := os.Open("testdata/leader-killed/" + name)
		if err != nil {
			panic(err)
		}
		if err := r.Read(name, file); err != nil {
			panic(err)
		}
		file.Close()
	}
	reports, err := r.Explain(logs.Options{})
	if err != nil {
		panic(err)
	}
	for _, claim := range reports[0].Summary {
		fmt.Println(claim)
	}
	// Output:
	// The leader, etcd-2, stopped suddenly, so the cluster had no leader for 1.4 s. [etcd-1.log:80]
	// etcd-1 became the leader at 16:06:16.755. No later election appears in etcd's logs, which end at 16:06:24. [etcd-1.log:97]
}
