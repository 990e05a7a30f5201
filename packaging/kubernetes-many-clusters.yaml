# The logs of many Nacos clusters, one cluster a pod, and the answer which of them need somebody (docs/many-clusters.md).
#
# It needs two volume claims, nacos-logs with a directory or an archive for each cluster and nacos-reports, a list of those
# names, one a line, and an image with nacoscope and a shell:
#
#     printf 'FROM busybox\nCOPY --from=nacoscope /nacoscope /bin/\n' | docker build -t nacoscope-shell -
#     kubectl create configmap nacos-clusters --from-file=names
#     sed "s/completions: .*/completions: $(wc -l <names)/" kubernetes-many-clusters.yaml >job.yaml
#     kubectl create -l step=analyze -f job.yaml      # kubectl get jobs: until it is complete, or failed for some
#     kubectl create -l step=answer -f job.yaml       # kubectl logs --tail=-1 -l step=answer
#
# The next run analyses only clusters whose logs are newer than their report, or were not read completely. A lost pod is replaced.
# .status.failedIndexes has the lines, counted from 0, of clusters that took longer than activeDeadlineSeconds or had no readable log.
# In the last case the second Job fails too, after it has printed its answer.
apiVersion: v1
kind: List
items:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      generateName: nacoscope-analyze-
      labels: {step: analyze}
    spec:
      completionMode: Indexed
      completions: 1
      parallelism: 50
      # Kubernetes 1.29 or later; an older one ends the job after six clusters that failed.
      backoffLimitPerIndex: 1
      ttlSecondsAfterFinished: 86400
      podFailurePolicy:
        rules:
          - action: Ignore
            onPodConditions: [{type: DisruptionTarget, status: "True"}]
      template:
        metadata:
          labels: {step: analyze}
        spec:
          restartPolicy: Never
          activeDeadlineSeconds: 3600
          securityContext: {runAsNonRoot: true, runAsUser: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: nacoscope
              image: nacoscope-shell:latest
              imagePullPolicy: IfNotPresent
              command:
                - sh
                - -euc
                - |
                  name=$(sed -n "$((JOB_COMPLETION_INDEX + 1))p" /clusters/names)
                  logs=/logs/$name
                  [ -n "$name" ] && [ -e "$logs" ] || { echo "'$logs' is not there" >&2; exit 1; }
                  for ending in .gz .bz2 .xz .zst .tar .tgz .zip; do name=${name%"$ending"}; done
                  report=/reports/$name.json
                  if [ -e "$report" ] && [ -z "$(find "$logs" -newer "$report")" ]; then exit 0; fi
                  part=$report.$HOSTNAME.part
                  metrics=$part.prom
                  trap 'rm -f "$part" "$part.began" "$metrics"' EXIT
                  touch "$part.began"
                  status=0
                  nacoscope --threads 1 --fail-on never --format json -o "$part" -o "$metrics" "$logs" || status=$?
                  case $status in
                    # The report gets the time of the start, so that lines logged since then count as new.
                    0) touch -r "$part.began" "$part" ;;
                    # Something could not be read. The report says what, and its age makes the next run try again.
                    2) touch -t 197001020000 "$part" ;;
                    *) exit $status ;;
                  esac
                  mv "$part" "$report"
                  [ $status -eq 0 ] || grep -q '^nacoscope_readable_nodes.* [1-9][0-9]*$' "$metrics" ||
                    { echo "nothing could be read from '$logs'" >&2; exit 1; }
              env:
                - {name: TMPDIR, value: /tmp}
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              resources:
                requests: {cpu: "1", memory: 128Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: logs, mountPath: /logs, readOnly: true}
                - {name: reports, mountPath: /reports}
                - {name: clusters, mountPath: /clusters, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - {name: logs, persistentVolumeClaim: {claimName: nacos-logs, readOnly: true}}
            - {name: reports, persistentVolumeClaim: {claimName: nacos-reports}}
            - {name: clusters, configMap: {name: nacos-clusters}}
            # Archives are unpacked here.
            - {name: tmp, emptyDir: {}}
  - apiVersion: batch/v1
    kind: Job
    metadata:
      generateName: nacoscope-answer-
      labels: {step: answer}
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      template:
        metadata:
          labels: {step: answer}
        spec:
          restartPolicy: Never
          securityContext: {runAsNonRoot: true, runAsUser: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: nacoscope
              image: nacoscope-shell:latest
              imagePullPolicy: IfNotPresent
              command: [nacoscope, fleet, /reports, --fail-on, never]
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              resources:
                requests: {cpu: "1", memory: 128Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: reports, mountPath: /reports, readOnly: true}
          volumes:
            - {name: reports, persistentVolumeClaim: {claimName: nacos-reports, readOnly: true}}
