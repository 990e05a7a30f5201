apiVersion: v2
name: nacoscope
description: Follows a Nacos cluster, explains its faults, and sends alerts and metrics
type: application
keywords: [nacos, monitoring]
# Both are the version of the program; tools/check/check-chart compares them.
version: 0.8.0
appVersion: 0.8.0
