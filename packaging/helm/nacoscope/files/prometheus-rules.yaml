# Alert rules for the metrics of `nacoscope follow -o FILE.prom` (docs/prometheus.md). List this file under rule_files.
groups:
  - name: nacos
    rules:
      - alert: NacosCriticalTask
        expr: nacoscope_tasks{severity="critical"} > 0
        labels: {severity: critical}
        annotations:
          summary: "Open critical tasks in Nacos: {{ $value }}"
          description: The output of nacoscope follow names the cause and the next step.
      - alert: NacosWarningTask
        expr: nacoscope_tasks{severity="warning"} > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Open tasks in Nacos: {{ $value }}"
          description: The output of nacoscope follow names the cause and the next step.
      # The metric counts only differences that have lasted 10 s.
      - alert: NacosNodesDisagree
        expr: nacoscope_disagreeing_instances > 0
        labels: {severity: critical}
        annotations:
          summary: "Instances of {{ $labels.service }} that only some Nacos nodes list: {{ $value }}"
          description: Consumers get different lists. nacoscope status shows the instances and the nodes.
      # After a restart or a cut, Raft can need two minutes to catch up.
      - alert: NacosMemberFaulty
        expr: nacoscope_member_faulty > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The Nacos member {{ $labels.node }} does not work with its peers"
          description: It may miss offlines or registrations. nacoscope status shows the members, the cause and the repair.
      - alert: NacosCallsFailing
        expr: nacoscope_recent_failed_calls > 0
        labels: {severity: warning}
        annotations:
          summary: "Failed calls of {{ $labels.consumer }} to {{ $labels.service }}: {{ $value }}"
          description: The alert ends five minutes after the last failed call.
      # One slow or failed copy stays in these metrics for a minute.
      - alert: NacosSyncDegraded
        expr: nacoscope_sync_delay_seconds > 5 or nacoscope_sync_failures > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "Copies from {{ $labels.from }} to {{ $labels.to }} are slow or fail"
          description: Registrations reach that node late or not at all. Check its load and the network.

  # While one of these fires, the alerts above may be missing or out of date.
  - name: nacoscope
    rules:
      - alert: NacosNodeLogsSilent
        expr: abs(nacoscope_newest_line_age_seconds) > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The newest log line of {{ $labels.node }} is not current"
          description: The node is down, its logs do not arrive, or their time zone is wrong (see --zone).
      - alert: NacoscopeInputUnreadable
        expr: nacoscope_troubles > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Nodes or logs that nacoscope cannot read: {{ $value }}"
          description: Its messages on stderr and its report name them.
      - alert: NacoscopeStuck
        expr: time() - nacoscope_updated_timestamp_seconds > 180
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: nacoscope follow has stopped writing its metrics
          description: It has ended, hangs, or cannot write the file.
      # The second part notices the loss of one of several clusters, for a day.
      - alert: NacoscopeMissing
        expr: |
          absent(nacoscope_open)
          or group by (job, namespace, cluster) (last_over_time(nacoscope_open[1d]))
            unless group by (job, namespace, cluster) (nacoscope_open)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Prometheus gets no metrics from nacoscope
          description: Check that nacoscope follow and node_exporter run, and that the target is up.
