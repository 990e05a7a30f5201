# promtool test rules packaging/prometheus-rules.test.yaml
#
# Series have one value per minute. Most tests list all alerts that fire, so that they also show which ones do not.
rule_files: [prometheus-rules.yaml]
tests:
  - name: a critical task fires at once and a warning after two minutes; both resolve, and a notice never fires
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 1 3x4 1x5}
      - {series: 'nacoscope_tasks{severity="critical"}', values: 0 1x4 0x5}
      - {series: 'nacoscope_tasks{severity="warning"}', values: 0 1x4 0x5}
      - {series: 'nacoscope_tasks{severity="notice"}', values: 1x11}
    promql_expr_test:
      - {expr: &firing 'count without (alertstate) (ALERTS{alertstate="firing"})', eval_time: 0m}
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="NacosCriticalTask", severity="critical"}', value: 1}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="NacosCriticalTask", severity="critical"}', value: 1}
          - {labels: '{alertname="NacosWarningTask", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 6m}

  - name: a disagreement fires, also in a service over the series limit
    interval: 1m
    input_series:
      - {series: 'nacoscope_disagreeing_instances{service="pay"}', values: 0x3}
      - {series: 'nacoscope_disagreeing_instances{service="(other)"}', values: 0 2 0 0}
    alert_rule_test:
      - alertname: NacosNodesDisagree
        eval_time: 1m
        exp_alerts:
          - exp_labels: {service: (other), severity: critical}
            exp_annotations:
              summary: "Instances of (other) that only some Nacos nodes list: 2"
              description: Consumers get different lists. nacoscope status shows the instances and the nodes.
      - {alertname: NacosNodesDisagree, eval_time: 2m}

  - name: a member fires while it stays faulty, not during a restart
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 0x7}
      - {series: 'nacoscope_member_faulty{node="a"}', values: 0 1x4 0x2}
      - {series: 'nacoscope_member_faulty{node="b"}', values: 0 0 1x2 0x3}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="NacosMemberFaulty", node="a", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 6m}

  - name: failed calls fire while they are recent, not while they are in the report or when they leave it
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 0x12}
      - {series: 'nacoscope_failed_calls{consumer="web", service="pay"}', values: 30 42x8 12x3}
      - {series: 'nacoscope_recent_failed_calls{consumer="web", service="pay"}', values: 0 12x4 0x7}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m}
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="NacosCallsFailing", consumer="web", service="pay", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 6m}
      - {expr: *firing, eval_time: 11m}

  - name: a link fires if it stays slow or keeps failing, not for one slow copy
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 0x7}
      - {series: 'nacoscope_sync_delay_seconds{from="a", to="b"}', values: 0.01 9x3 0.01x3}
      - {series: 'nacoscope_sync_delay_seconds{from="b", to="a"}', values: 0.01x2 9 9 0.01x3}
      - {series: 'nacoscope_sync_failures{from="a", to="c"}', values: 0 1+5x3 0x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="NacosSyncDegraded", from="a", to="b", severity="warning"}', value: 1}
          - {labels: '{alertname="NacosSyncDegraded", from="a", to="c", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 5m}

  - name: silent logs, lines from the future and unreadable input fire
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 0x15}
      - {series: 'nacoscope_newest_line_age_seconds{node="a"}', values: 0+60x13 1}
      - {series: 'nacoscope_newest_line_age_seconds{node="b"}', values: -28800x13 1}
      - {series: 'nacoscope_newest_line_age_seconds{node="c"}', values: 55x14}
      - {series: nacoscope_troubles, values: 0x7 1x5 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="NacosNodeLogsSilent", node="a", severity="warning"}', value: 1}
          - {labels: '{alertname="NacosNodeLogsSilent", node="b", severity="warning"}', value: 1}
          - {labels: '{alertname="NacoscopeInputUnreadable", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 14m}

  - name: a file that is no longer rewritten fires until it is
    interval: 1m
    input_series:
      - {series: nacoscope_open, values: 0x12}
      - {series: nacoscope_updated_timestamp_seconds, values: 0+60x4 240x5 660}
    promql_expr_test:
      - {expr: *firing, eval_time: 7m}
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="NacoscopeStuck", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 11m}

  - name: the loss of one cluster fires, and the replacement of a pod does not
    interval: 1m
    input_series:
      - {series: 'nacoscope_open{cluster="eu"}', values: 0 stale _x13 0}
      - {series: 'nacoscope_open{cluster="us", pod="old"}', values: 0 stale}
      - {series: 'nacoscope_open{cluster="us", pod="new"}', values: _x3 0x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="NacoscopeMissing", cluster="eu", severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 15m}

  - name: metrics that never arrived fire
    interval: 1m
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="NacoscopeMissing", severity="warning"}', value: 1}
