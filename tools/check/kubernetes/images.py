"""Makes container images from the files of this machine, because the cluster reaches no registry."""

import hashlib
import json
import re
import subprocess
import tarfile
import tempfile
from collections.abc import Mapping
from pathlib import Path

from Tests.accuracy.scoring.tool import Json

from .programs import locate, run

REGISTRY, TAG = "check.invalid", "local"
SHELL, PAUSE, EXPORTER, APPLICATION, NACOSCOPE, NACOSCOPE_SHELL = (
    f"{REGISTRY}/{name}:{TAG}" for name in ("shell", "pause", "exporter", "application", "nacoscope", "nacoscope-shell")
)


def _libraries(*programs: Path) -> dict[str, Path]:
    # ldd fails for a static program.
    listing = subprocess.run(["ldd", *programs], capture_output=True, text=True, timeout=60).stdout
    return {name: Path(name) for name in re.findall(r"(/\S+) \(0x", listing)}


def _write_layer(path: Path, files: Mapping[str, Path], links: Mapping[str, str]) -> None:
    with tarfile.open(path, "w", dereference=True) as layer:
        temporary = tarfile.TarInfo("tmp")
        temporary.type, temporary.mode = tarfile.DIRTYPE, 0o1777
        layer.addfile(temporary)
        for name, source in files.items():
            layer.add(source, name)
        for name, target in links.items():
            link = tarfile.TarInfo(name.lstrip("/"))
            link.type, link.linkname = tarfile.SYMTYPE, target
            layer.addfile(link)


def _load(image: str, files: Mapping[str, Path], settings: Json, links: Mapping[str, str] | None = None) -> None:
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        _write_layer(directory / "layer.tar", files, links or {})
        with open(directory / "layer.tar", "rb") as layer:
            digest = hashlib.file_digest(layer, "sha256").hexdigest()
        (directory / "config.json").write_text(json.dumps({
            "os": "linux", "architecture": run("dpkg", "--print-architecture").strip(), "config": settings,
            "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}"]},
        }))
        manifest = [{"Config": "config.json", "RepoTags": [image], "Layers": ["layer.tar"]}]
        (directory / "manifest.json").write_text(json.dumps(manifest))
        run("tar", "cf", "image.tar", "manifest.json", "config.json", "layer.tar", cwd=directory)
        run("ctr", "--namespace=k8s.io", "images", "import", directory / "image.tar")


def _applets() -> dict[str, str]:
    return {f"/bin/{name}": "busybox" for name in run("busybox", "--list").split() if name != "busybox"}


def load_basics() -> None:
    busybox, exporter = locate("busybox"), locate("prometheus-node-exporter")
    _load(PAUSE, {"/sleep": busybox}, {"Entrypoint": ["/sleep", "365d"]})
    _load(SHELL, {"/bin/busybox": busybox}, {}, _applets())
    _load(EXPORTER, {"/bin/node_exporter": exporter, **_libraries(exporter)}, {"Entrypoint": ["/bin/node_exporter"]})


def load_program(tool: Path) -> None:
    """Loads the images that the manifests name. The application's has the libraries for a copy of `tool`."""
    curl, kubectl = locate("curl"), locate("kubectl")
    files = {"/bin/busybox": locate("busybox"), "/usr/bin/curl": curl, **_libraries(curl, kubectl, tool)}
    _load(APPLICATION, files, {"Entrypoint": ["sh", "-c", "trap exit TERM; sleep 1d & wait"]}, _applets())
    _load(NACOSCOPE_SHELL, {"/bin/busybox": locate("busybox"), "/bin/nacoscope": tool, **_libraries(tool)}, {}, _applets())
    # As packaging/Dockerfile.
    files |= {"/nacoscope": tool, "/usr/bin/kubectl": kubectl, "/usr/share/zoneinfo": Path("/usr/share/zoneinfo")}
    settings = {
        "Entrypoint": ["/nacoscope"], "User": "65534:65534", "WorkingDir": "/tmp",
        "Env": ["HOME=/tmp", "PATH=/usr/local/bin:/usr/bin:/bin"],
    }
    _load(NACOSCOPE, files, settings, _applets())
