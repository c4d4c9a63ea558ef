# A search as an indexed Job, for Kubernetes 1.33 or later. Set the values marked FILL IN, and run
# "kubectl apply -f kubernetes.yaml". The Job fails if a shard finds a run, or keeps failing.
#
# The Job doesn't merge the results. When it has ended, run this in a pod that mounts the volume:
#
#   glassraft find -merge /results/*.ndjson
#
# The API server of Kubernetes 1.34 accepted this Job, but no pod has run, so the failure policy
# has never been triggered.
apiVersion: batch/v1
kind: Job
metadata:
  name: find
spec:
  completionMode: Indexed
  completions: 100  # FILL IN: the number of shards, here and after -shard below
  parallelism: 100  # FILL IN: how many shards may run at once
  backoffLimitPerIndex: 6  # retries for each shard; without it, all shards share six
  podFailurePolicy:
    rules:
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
      - {action: FailIndex, onExitCodes: {operator: In, values: [1]}}  # 1 means that a run was found
  template:
    spec:
      restartPolicy: Never  # backoffLimitPerIndex requires this
      containers:
        - name: find
          # FILL IN: an image with glassraft and a shell. The image from "make package" has no shell.
          image: registry.example/glassraft
          resources: {requests: {cpu: 8}, limits: {cpu: 8}}  # FILL IN: the cores for each shard
          command: [sh, -c]
          # FILL IN: the number of runs, the number of shards and the conditions.
          # With exec, SIGTERM reaches glassraft, which then saves its progress.
          args:
            - >-
              exec glassraft find -runs 10000000 -shard "$JOB_COMPLETION_INDEX/100"
              -save "/results/$JOB_COMPLETION_INDEX.ndjson" -resume "not safe"
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          # FILL IN: a claim for an empty volume with the access mode ReadWriteMany.
          persistentVolumeClaim: {claimName: results}
