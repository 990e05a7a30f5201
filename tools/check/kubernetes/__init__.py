"""Checks nacoscope and its manifests in a real one-node Kubernetes. See docs/contributing/CONTRIBUTING.md."""
