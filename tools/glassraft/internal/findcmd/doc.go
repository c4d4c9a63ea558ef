// Package findcmd is the subcommand find, which looks for a run in which a condition holds:
//
//	glassraft find "leaders = 2"
//
// core/find does the searching; this package reads the flags, saves the progress and prints the result. Read find.go, then
// the kind of search that you need: random.go, explore.go (-depth) or challenge.go (-challenge). results.go has the format of
// saved searches.
//
// # Many machines
//
// A file of results holds one line of JSON, so cat combines files, too. This is a search as a Slurm job array:
//
//	#!/bin/sh
//	#SBATCH --array=0-99
//	#SBATCH --cpus-per-task=8
//	#SBATCH --requeue
//	glassraft find -runs 10000000 -shard "$SLURM_ARRAY_TASK_ID/100" -save "results-$SLURM_ARRAY_TASK_ID.ndjson" -resume 'not safe'
//	test $? -le 1  # 1 means that a run was found
//
// This is the same as an indexed job of Kubernetes 1.33 or later. The image must contain the command and a shell; the image from
// make package has no shell. The PersistentVolumeClaim must have the access mode ReadWriteMany.
//
//	apiVersion: batch/v1
//	kind: Job
//	metadata:
//	  name: find
//	spec:
//	  completionMode: Indexed
//	  completions: 100
//	  parallelism: 100
//	  backoffLimitPerIndex: 6  # retries for each shard; without it, all shards share six
//	  template:
//	    spec:
//	      restartPolicy: Never  # backoffLimitPerIndex requires this
//	      containers:
//	        - name: find
//	          image: registry.example/glassraft
//	          command: [sh, -c]
//	          args:
//	            - >-
//	              glassraft find -runs 10000000 -shard "$JOB_COMPLETION_INDEX/100"
//	              -save "/results/$JOB_COMPLETION_INDEX.ndjson" -resume 'not safe'; test $? -le 1
//	          volumeMounts:
//	            - {name: results, mountPath: /results}
//	      volumes:
//	        - name: results
//	          persistentVolumeClaim: {claimName: results}
package findcmd
