# An application that takes itself offline in Nacos, and stops only when no node lists it (docs/kubernetes.md).
#
# Apply the ConfigMap as it is, and copy the commented parts of the Deployment into your own. Your image needs sh, sed and curl.
# A failed hook does not stop the deletion: Kubernetes records the event FailedPreStopHook, and stops the container.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: nacoscope-hook}
    data:
      hook.sh: |
        # hook.sh stop|start
        set -u
        # Absent until the first stop. Then it holds the state that the instance should have.
        wanted=/nacoscope-bin/wanted

        request() { curl -fsS --noproxy '*' --max-time 5 "$@"; }

        # set_enabled true|false. The password and the token go through pipes, so that ps does not show them.
        set_enabled() {
          # Releases before 3.0 answer a v3 path with 404.
          case ${NACOS_API:-$(request -o /dev/null -w '%{http_code}' "$NACOS_URL/v3/admin/core/state" 2>/dev/null)} in
            v1 | 404) login=v1/auth/login method=PATCH instance=v1/ns/instance ;;
            *) login=v3/auth/user/login method=PUT instance=v3/admin/ns/instance/partial ;;
          esac
          token='' result=0
          if [ -n "${NACOS_PASSWORD:-}" ]; then
            token=$(printf %s "$NACOS_PASSWORD" |
              request --data-urlencode "username=$NACOS_USERNAME" --data-urlencode password@- "$NACOS_URL/$login" |
              sed -n 's/.*"accessToken": *"\([^"]*\)".*/\1/p')
          fi
          for service in $INSTANCE_SERVICES; do
            echo "${token:+header = \"Authorization: Bearer $token\"}" | request --config - -o /dev/null -X $method \
              "$NACOS_URL/$instance?serviceName=$service&ip=$POD_IP&port=$INSTANCE_PORT&enabled=$1&$INSTANCE_PARAMETERS" || result=1
          done
          return $result
        }

        stop() {
          # Even if the check fails at once, consumers get this long before the container stops.
          sleep "$SETTLE_SECONDS" &
          echo offline >$wanted
          # A request that failed may still have been applied, so the check decides.
          set_enabled false
          case $POD_IP in *:*) host="[$POD_IP]" ;; *) host=$POD_IP ;; esac
          /nacoscope-bin/nacoscope status "$NACOS_URL" "$host:$INSTANCE_PORT" \
            --expect offline --timeout "${TIMEOUT_SECONDS}s" --settle "${SETTLE_SECONDS}s"
          status=$?
          wait
          return $status
        }

        # preStop also runs after a failed liveness probe. The next container has the same address, and would stay offline.
        start() {
          [ -e $wanted ] || return 0
          echo online >$wanted
          # Nacos refuses the request until the application has registered. A hook that waited would hold up the pod.
          while [ "$(cat $wanted)" = online ] && ! set_enabled true; do sleep 5; done </dev/null >/dev/null 2>&1 &
        }

        # Kubernetes discards the output of a hook, so send it to the container's log.
        if [ -w /proc/1/fd/1 ]; then exec >>/proc/1/fd/1 2>&1; fi
        "$1"
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders}
    spec:
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
        spec:
          # TIMEOUT_SECONDS, 5 s per request, and the application's own shutdown. The default of 30 s would cut the check short.
          terminationGracePeriodSeconds: 150
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile: {type: RuntimeDefault}
          # The program is static, so its copy runs in any image.
          initContainers:
            - name: nacoscope
              image: nacoscope:latest
              imagePullPolicy: IfNotPresent
              command: [cp, /nacoscope, /nacoscope-bin/]
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: nacoscope-bin, mountPath: /nacoscope-bin}
          containers:
            - name: orders
              image: orders:latest
              imagePullPolicy: IfNotPresent
              # The hooks, and their settings.
              lifecycle:
                preStop:
                  exec: {command: [sh, /nacoscope-hook/hook.sh, stop]}
                postStart:
                  exec: {command: [sh, /nacoscope-hook/hook.sh, start]}
              env:
                - name: POD_IP
                  valueFrom:
                    fieldRef: {fieldPath: status.podIP}
                - {name: NACOS_URL, value: "http://nacos-cs:8848/nacos"}
                # The hook finds the API itself. To fix it, set NACOS_API to v1 (Nacos 1.4.1 to 2.x) or v3.
                # Every service that the application registers, separated by spaces.
                - {name: INSTANCE_SERVICES, value: orders}
                - {name: INSTANCE_PORT, value: "8080"}
                # Add namespaceId, groupName and clusterName if you use them.
                - {name: INSTANCE_PARAMETERS, value: "weight=1"}
                - {name: SETTLE_SECONDS, value: "45"}
                - {name: TIMEOUT_SECONDS, value: "90"}
                # An account that may read everything, and write these services. 3.x always needs one.
                - name: NACOS_USERNAME
                  valueFrom:
                    secretKeyRef: {name: orders-nacos, key: username, optional: true}
                - name: NACOS_PASSWORD
                  valueFrom:
                    secretKeyRef: {name: orders-nacos, key: password, optional: true}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              # The program and the script.
              volumeMounts:
                - {name: nacoscope-bin, mountPath: /nacoscope-bin}
                - {name: nacoscope-hook, mountPath: /nacoscope-hook, readOnly: true}
          # The volumes of those two mounts.
          volumes:
            - {name: nacoscope-bin, emptyDir: {}}
            - {name: nacoscope-hook, configMap: {name: nacoscope-hook}}
