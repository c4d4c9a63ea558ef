package recovery_test

import (
	"fmt"
	"slices"

	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/recovery"
	"glassraft/core/script"
)

// runOf plays the commands of a script, and returns the run with its checker.
func runOf(commands string) (*history.History, *check.Checker) {
	file, err := script.Parse("glassraft 1\n" + commands)
	if err != nil {
		panic(err)
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		panic(err)
	}
	if differences := runner.Run().Differences; len(differences) > 0 {
		panic(differences[0])
	}
	return runner.History(), runner.History().Observer().(*check.Checker)
}

const threeNodes = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"

// readAtLastVoter runs into a known bug of etcd/raft: a read waits for the answer of a node that has been removed.
const readAtLastVoter = `add-nodes 2 voters=(1,2)
campaign 1
stabilize
propose-conf-change 1 r2
process-ready 1
deliver-msgs 2
process-ready 2
read 1 x
stabilize
`

func printVerdict(v recovery.Verdict) {
	switch v.Outcome {
	case recovery.NotPromised:
		fmt.Println("not promised:", v.Reason)
	case recovery.Stuck:
		fmt.Println("stuck:", v.Reason)
		if slices.Contains(recovery.Faults(), v.Fault) {
			fmt.Println("known bug:", v.Fault)
		}
	default:
		fmt.Println(v.Outcome)
	}
}

// Would these three clusters work again?
func Example() {
	for _, commands := range []string{threeNodes + "crash 1\n", threeNodes + "crash 2\nwipe-disk 2\n", readAtLastVoter} {
		run, checker := runOf(commands)
		printVerdict(recovery.Check(run.Cluster(), checker))
	}
	// Output:
	// works
	// not promised: a disk was wiped or restored, or a new cluster was forced
	// stuck: S1 has still not answered a read after 12 s without faults
	// known bug: A read waits at the last voter
}

func ExampleExplain() {
	run, checker := runOf(threeNodes + "crash 1\npause 2\n")
	report := recovery.Explain(run.Cluster(), checker)
	fmt.Println(report.Outcome, "after", report.Repairs)
	// Output: works after [restart 1 resume 2]
}

// Heal and HealAndAsk change the run itself. A majority can do without S1.
func ExampleHeal() {
	run, checker := runOf(threeNodes + "crash 1\n")
	report, err := recovery.Heal(run, checker, recovery.Majority)
	fmt.Println(report.Outcome, err, "S1 is up:", run.Cluster().Nodes()[0].Up())

	report, err = recovery.HealAndAsk(run, checker, recovery.All)
	fmt.Println(report.Outcome, err, "S1 is up:", run.Cluster().Nodes()[0].Up())
	// Output:
	// works <nil> S1 is up: false
	// works <nil> S1 is up: true
}

// A verdict names the requirement that the cluster has missed.
func ExampleRequirements() {
	run, checker := runOf(readAtLastVoter)
	unmet := recovery.Check(run.Cluster(), checker).Unmet
	i := slices.IndexFunc(recovery.Requirements(), func(r recovery.Requirement) bool { return r == unmet })
	fmt.Printf("requirement %d, %s: %s\n", i+1, unmet.Name, unmet.Sentence)
	// Output: requirement 9, read: A read at any member is answered, and so is one that the leader has accepted before (ReadIndex).
}
