"""The cases by name, the longest first. Each raises `Failure` if something is wrong."""

from collections.abc import Callable

from ..namespace import Namespace
from . import access, chart, examples, pods

CASES: dict[str, Callable[[Namespace], None]] = {
    case.__name__.replace("_", "-"): case
    for case in (
        chart.chart_rollout, chart.chart_before_nacos, examples.hook_v3,
        pods.replaced_pod, pods.out_of_memory, examples.hook, chart.chart_unready, chart.chart_logs,
        pods.crash_loop, chart.chart_api, examples.plain_manifest, pods.sidecar_first, pods.finished_job,
        access.denied_exec, examples.many_clusters, pods.not_running, access.pod_proxy, access.interrupted_fetch,
    )
}
