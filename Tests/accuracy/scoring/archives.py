"""Packs and unpacks captures.

`Tests/accuracy/captures/SET/VERSION-NAME.tar.xz` holds `VERSION/NAME/`, and is unpacked to
`.build/accuracy/SET/VERSION/NAME`.
"""

import fcntl
import hashlib
import lzma
import shutil
import tarfile
from pathlib import Path, PurePosixPath

ARCHIVES = Path("Tests/accuracy/captures")
UNPACKED = Path(".build/accuracy")


class CaptureError(Exception):
    """A capture is missing, or its archive is not in the expected form."""


def archive_path(root: Path, name: str) -> Path:
    parts = name.split("/")
    if len(parts) != 3:
        raise CaptureError(f"{name}: the name of a capture has the form SET/VERSION/NAME")
    return root / ARCHIVES / parts[0] / f"{parts[1]}-{parts[2]}.tar.xz"


def sets(root: Path) -> list[str]:
    return sorted(path.name for path in (root / ARCHIVES).iterdir() if path.is_dir())


def names(root: Path, set_name: str) -> list[str]:
    """`SET/VERSION/NAME` of each capture in a set."""
    found = sorted(_stored_name(path) for path in (root / ARCHIVES / set_name).glob("*.tar.xz"))
    if not found:
        raise CaptureError(f"no archives in {ARCHIVES / set_name}")
    return ["/".join((set_name, *parts)) for parts in found]


def _stored_name(archive: Path) -> tuple[str, ...]:
    # The file name is ambiguous, because versions contain hyphens too.
    with tarfile.open(archive) as tar:
        for member in tar:
            parts = PurePosixPath(member.name).parts
            if len(parts) >= 2:
                return parts[:2]
    raise CaptureError(f"{archive} has no directory VERSION/NAME")


def unpack(root: Path, name: str) -> Path:
    """Unpacks a capture unless it is up to date. Several processes may call this at once."""
    archive, target = archive_path(root, name), root / UNPACKED / name
    if not archive.is_file():
        raise CaptureError(f"capture {name} is missing: no {archive.relative_to(root)}")
    digest = hashlib.sha256(archive.read_bytes()).hexdigest()
    target.parent.mkdir(parents=True, exist_ok=True)
    # The stamp is also the lock. It stays empty until the directory is complete.
    with target.with_name(f".{target.name}.sha256").open("a+") as stamp:
        fcntl.flock(stamp, fcntl.LOCK_EX)
        stamp.seek(0)
        if stamp.read() != digest or not target.is_dir():
            stamp.truncate(0)
            if target.exists():
                shutil.rmtree(target)
            _extract(archive, target)
            stamp.write(digest)
    return target


def _extract(archive: Path, target: Path) -> None:
    # Not `extractall`: before Python 3.11.4 it cannot refuse links and paths that lead outside.
    with tarfile.open(archive) as tar:
        for member in tar:
            if member.isdir():
                continue
            parts = PurePosixPath(member.name).parts
            source = tar.extractfile(member) if member.isfile() else None
            if source is None or parts[:2] != target.parts[-2:] or ".." in parts:
                raise CaptureError(f"{archive}: unexpected entry {member.name}")
            path = target.joinpath(*parts[2:])
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("wb") as output:
                shutil.copyfileobj(source, output)


def extract_all(archive: Path, directory: Path, below: str = "") -> None:
    """Unpacks an archive that holds several directories, or only the one named `below`."""
    with tarfile.open(archive) as tar:
        for member in tar:
            if member.isdir() or not PurePosixPath(member.name).is_relative_to(below):
                continue
            name = PurePosixPath(member.name)
            source = tar.extractfile(member) if member.isfile() else None
            if source is None or name.is_absolute() or ".." in name.parts:
                raise CaptureError(f"{archive}: unexpected entry {member.name}")
            (directory / name).parent.mkdir(parents=True, exist_ok=True)
            with (directory / name).open("wb") as output:
                shutil.copyfileobj(source, output)


def pack(root: Path, set_name: str, directory: Path) -> Path:
    """Stores the directory `…/VERSION/NAME`. The same files always give the same bytes."""
    for required in ("scenario.json", "truth.jsonl"):
        if not (directory / required).is_file():
            raise CaptureError(f"{directory} is not a capture: it has no {required}")
    name = f"{directory.parent.name}/{directory.name}"
    archive = archive_path(root, f"{set_name}/{name}")
    archive.parent.mkdir(parents=True, exist_ok=True)
    # The same log of different nodes has similar lines, so it compresses best side by side.
    files = sorted(filter(Path.is_file, directory.rglob("*")), key=lambda path: (path.name, path))
    with lzma.open(archive, "wb") as output, tarfile.open(fileobj=output, mode="w") as tar:
        for file in files:
            # A new header has no owner and no time.
            header = tarfile.TarInfo(f"{name}/{file.relative_to(directory)}")
            header.size = file.stat().st_size
            with file.open("rb") as source:
                tar.addfile(header, source)
    return archive
