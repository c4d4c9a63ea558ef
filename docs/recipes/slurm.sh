#!/bin/sh
# Submits a search to Slurm as a job array, followed by a job that merges the results.
#
# Set the values marked FILL IN, and run "sh slurm.sh" in an empty folder that all nodes share.
# glassraft must be on the PATH of every node. To continue an interrupted search, run this again.
#
# The job find-merge prints any run that was found to find-merge.out. Its exit status gives the answer:
#
#   0  Nothing was found.
#   1  A run was found.
#   2  There are no result files, or one is unreadable or from another search.
#   3  Nothing was found, but a shard is missing or unfinished, or the search is undecided.
#      The output of the merge says which.
#
# The array and a merge that depends on it were tried on Slurm 22.05, with one node. This script
# itself has run only with a stand-in for sbatch.
set -eu

shards=100              # FILL IN: the number of tasks
cpus=8                  # FILL IN: the cores for each task
runs=10000000           # FILL IN: the number of runs in all
search='"not safe"'     # FILL IN: the conditions, and any other flags of find

job=$(sbatch --parsable --job-name=find --array="0-$((shards - 1))" --cpus-per-task="$cpus" --requeue <<EOF
#!/bin/sh
glassraft find -runs $runs -shard "\$SLURM_ARRAY_TASK_ID/$shards" \\
  -save "results-\$SLURM_ARRAY_TASK_ID.ndjson" -resume $search
test \$? -le 1  # 1 means that a run was found, which the merge reports
EOF
)

# On some sites, sbatch prints the cluster's name after the job's ID.
sbatch --job-name=find-merge --output=find-merge.out --dependency="afterany:${job%%;*}" \
  --wrap 'glassraft find -merge results-*.ndjson'
