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
	// These logs show no failed request, but etcd logs only some of them.
	// etcd-1 has led since 16:06:16.755; the logs end at 16:06:24. [etcd-1.log:97]
	// etcd-2 is back.
	// These logs cannot prove that writes work: an alarm can go unlogged. Check with `etcdctl alarm list` and `etcdctl endpoint status --cluster`.
}
