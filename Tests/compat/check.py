#!/usr/bin/env python3
"""Checks that a build keeps the options, exit statuses, output keys and stored files of earlier releases.

    Tests/compat/check.py --tool PROGRAM                   check every recorded release
    Tests/compat/check.py --tool PROGRAM --record COMMIT   record a release from its own build

Exit status: 1 if something is incompatible, 2 if the check could not run. See Tests/compat/README.md.
"""

import argparse
import io
import json
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2]))

from Tests.accuracy.scoring import archives

HERE = Path(__file__).resolve().parent
TIMEOUT_SECONDS = 120
NEVER_FAIL = ["--fail-on", "never"]
FOLLOW = ["follow", "{A}", "--until-idle", "1", *NEVER_FAIL]
CHECK_PATTERNS = ["patterns", "check", "--patterns", "{R}/patterns"]
# The recordings store these names.
TYPE_NAMES = {dict: "object", list: "list", str: "text", bool: "truth", int: "number", float: "number"}
# The keys of these objects are data, not part of the format.
MAPS = (".evidence", ".fields", ".measured")
# The paths that the placeholders in recorded commands stand for, relative to the workspace.
CAPTURES = {
    "{A}": "captures/2.3.2/sync-delay",
    "{B}": "captures/1.4.1/console-offline-beats",
    "{C}": "apps/2.5.1/consumer-cut",
    "{D}": "production/2.5.1/clicked-node-behind",
}
PLACEHOLDERS = {**CAPTURES, "{R}": "releases/current", "{T}": "output"}

# The exit status and stdout of calls, by their arguments.
Results = dict[tuple[str, ...], tuple[int, str]]


@dataclass
class Workspace:
    """A temporary directory with the captures and a copy of one release's files."""

    tool: Path
    root: Path
    # Results of the calls that use no file of a release. Most are recorded for several releases, and run once.
    results: Results

    @property
    def release(self) -> Path:
        return self.root / PLACEHOLDERS["{R}"]

    @property
    def output(self) -> Path:
        return self.root / PLACEHOLDERS["{T}"]

    def run(self, arguments: list[str], must_succeed: bool = False) -> tuple[int, str]:
        """Returns the program's exit status and stdout."""
        for placeholder, path in PLACEHOLDERS.items():
            arguments = [argument.replace(placeholder, path) for argument in arguments]
        result = subprocess.run(
            [str(self.tool), *arguments], cwd=self.root, env={**os.environ, "LC_ALL": "C.UTF-8"},
            stdin=subprocess.DEVNULL, capture_output=True, timeout=TIMEOUT_SECONDS, check=must_succeed,
        )
        return result.returncode, result.stdout.decode("utf-8", "replace")

    def run_once(self, arguments: list[str]) -> tuple[int, str]:
        key = tuple(arguments)
        if arguments == CHECK_PATTERNS:
            # This takes longer than all other calls together, and most releases have the same files.
            files = sorted(file for file in (self.release / "patterns").rglob("*") if file.is_file())
            key += tuple(f"{file.name}\n{file.read_text()}" for file in files)
        elif any("{R}" in argument or "{T}" in argument for argument in arguments):
            return self.run(arguments)
        if key not in self.results:
            self.results[key] = self.run(arguments)
        return self.results[key]

    def database_columns(self) -> list[str]:
        """Exports events to SQLite and returns every TABLE.COLUMN."""
        self.run(["events", "-q", "-o", "{T}/events.db", "--kind", "register", "{B}"])
        query = "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'"
        with closing(sqlite3.connect(self.output / "events.db")) as database:
            return sorted(f"{table}.{column}" for table, column in database.execute(query))


@contextmanager
def open_workspace(tool: Path, release: Path, results: Results) -> Iterator[Workspace]:
    with tempfile.TemporaryDirectory(prefix="nacoscope-compat.") as directory:
        workspace = Workspace(tool, Path(directory), results)
        for capture in CAPTURES.values():
            shutil.copytree(archives.unpack(HERE.parents[1], capture), workspace.root / capture)
        shutil.copytree(release, workspace.release)
        workspace.output.mkdir()
        yield workspace


def collect_types(value: object, path: str, types: dict[str, set[str]]) -> None:
    """Adds the type of every key path. All elements of a list share one path."""
    types.setdefault(path, set()).add(TYPE_NAMES.get(type(value), "null"))
    if isinstance(value, dict):
        for key, child in value.items():
            collect_types(child, f"{path}.{'*' if path.endswith(MAPS) else key}", types)
    elif isinstance(value, list):
        for child in value:
            collect_types(child, f"{path}.[]", types)


def output_shape(kind: str, output: str) -> Any:
    """Returns the key types of JSON, the columns of CSV, and otherwise whether anything was printed."""
    if kind in ("json", "jsonl"):
        types: dict[str, set[str]] = {}
        for document in [output] if kind == "json" else output.splitlines():
            collect_types(json.loads(document), "", types)
        return {path: sorted(names) for path, names in types.items()}
    if kind == "csv":
        return output.splitlines()[0].split(",") if output else []
    return bool(output.strip())


def shape_problems(kind: str, old: Any, new: Any) -> Iterator[str]:
    if old and not new:
        yield "prints nothing"
    elif kind == "csv":
        yield from (f"column {column} is missing" for column in old if column not in new)
    elif kind in ("json", "jsonl"):
        for path, types in old.items():
            if path not in new:
                # Report only the outermost missing key; a value that is null in this run has none.
                if new.get(path.rsplit(".", 1)[0], ["null"]) != ["null"]:
                    yield f"key {path} is missing"
            elif not set(new[path]) & {*types, "null"}:
                yield f"key {path} is {'/'.join(new[path])}, was {'/'.join(types)}"


def call_problems(workspace: Workspace, call: dict[str, Any]) -> Iterator[str]:
    status, output = workspace.run_once(call["words"])
    if status != call["exit"]:
        yield f"exit status {status}, was {call['exit']}"
    try:
        yield from shape_problems(call["kind"], call["shape"], output_shape(call["kind"], output))
    except ValueError as error:
        yield f"invalid {call['kind']}: {error}"


def state_problems(workspace: Workspace) -> Iterator[str]:
    """After an upgrade, `follow` must accept the old state and not repeat the findings in it."""
    state = workspace.release / "state"
    reported = set(re.findall(r"f-[0-9a-f]{16}", (state / "nacoscope.state").read_text("latin-1")))
    for kind, options in (("text", []), ("jsonl", ["--format", "jsonl"])):
        copy = workspace.output / f"state-{kind}"
        shutil.copytree(state, copy)
        status, output = workspace.run([*FOLLOW, "--state", str(copy), *options])
        if status:
            yield f"exit status {status} with {kind} output"
        elif (copy / "nacoscope.state.damaged").exists():
            yield f"rejected as damaged with {kind} output"
        elif kind == "jsonl":
            for change in map(json.loads, output.splitlines()):
                if change.get("change") == "new" and change.get("id") in reported:
                    yield f"finding {change['id']} is reported again"


def release_problems(tool: Path, release: Path, results: Results) -> Iterator[str]:
    recording = json.loads((release / "calls.json").read_bytes())
    with open_workspace(tool, release, results) as workspace:
        for call in recording["calls"]:
            yield from (f"{call['name']}: {problem}" for problem in call_problems(workspace, call))
        columns = workspace.database_columns()
        yield from (f"SQLite: column {name} is missing" for name in recording["tables"] if name not in columns)
        yield from (f"stored state: {problem}" for problem in state_problems(workspace))


def remove_local_paths(release: Path, root: Path) -> None:
    """Makes the locations in the stored report and in the collection's manifest relative to `root`."""
    prefix = f"{root.resolve()}/".encode()
    report = release / "report.json"
    report.write_bytes(report.read_bytes().replace(prefix, b""))
    collection = release / "collection.tar.gz"
    with tarfile.open(fileobj=io.BytesIO(collection.read_bytes())) as old, tarfile.open(collection, "w:gz") as new:
        for member in old:
            file = old.extractfile(member)
            data = file.read() if file else b""
            if Path(member.name).name == "manifest.json":
                data = data.replace(prefix, b"")
                member.size = len(data)
            new.addfile(member, io.BytesIO(data))


def record(tool: Path, release: Path) -> None:
    """Runs the calls of the template, and writes `release` only when all have finished."""
    with open_workspace(tool, HERE / "template", {}) as workspace:
        workspace.run(["-q", "-o", "{R}/report.json", *NEVER_FAIL, "{B}"], must_succeed=True)
        workspace.run(["collect", "-q", "-o", "{R}/collection.tar.gz", "{B}"], must_succeed=True)
        workspace.run([*FOLLOW, "--state", "{R}/state"], must_succeed=True)
        remove_local_paths(workspace.release, workspace.root)
        (workspace.release / "reports").mkdir()
        shutil.copy(workspace.release / "report.json", workspace.release / "reports/pay.json")
        file = workspace.release / "calls.json"
        calls = json.loads(file.read_bytes())
        for call in calls:
            call["exit"], output = workspace.run(call["words"])
            call["shape"] = output_shape(call["kind"], output)
            if call["exit"]:
                print(f"{call['name']}: recorded exit status {call['exit']}")
        recording = {"commit": release.name, "tables": workspace.database_columns(), "calls": calls}
        file.write_text(json.dumps(recording, separators=(",", ":")) + "\n")
        shutil.copytree(workspace.release, release)
    print(f"recorded {len(calls)} calls in {release}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", required=True, type=Path, metavar="PROGRAM", help="the build of nacoscope")
    parser.add_argument("--record", metavar="COMMIT", help="record the build under this name")
    parser.add_argument("--releases", type=Path, default=HERE / "releases", metavar="DIR", help="default: Tests/compat/releases")
    options = parser.parse_args()
    tool = options.tool.resolve()
    if options.record:
        release = options.releases / options.record
        if release.exists():
            parser.error(f"{release} is already recorded")
        record(tool, release)
        return 0

    releases = sorted(file.parent for file in options.releases.glob("*/calls.json"))
    if not releases:
        parser.error(f"no release is recorded in {options.releases}")
    status = 0
    results: Results = {}
    for release in releases:
        if problems := list(release_problems(tool, release, results)):
            print(f"{release.name}: INCOMPATIBLE", *problems, sep="\n  ")
            status = 1
        else:
            print(f"{release.name}: compatible")
    return status


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, ValueError, archives.CaptureError, sqlite3.Error, subprocess.SubprocessError) as failure:
        print(f"Tests/compat/check.py: {failure}", file=sys.stderr)
        sys.exit(2)
