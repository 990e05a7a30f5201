"""Serves a Nacos cluster on loopback addresses until it is interrupted."""

import argparse
import re
import threading
from contextlib import closing, suppress
from pathlib import Path

from . import mock, replay
from .server import BALANCER, PORT, Network

ROOT = Path(__file__).resolve().parents[4]


def version(text: str) -> str:
    if not re.fullmatch(r"\d+\.\d+\.\d+", text):
        raise argparse.ArgumentTypeError(f"{text} is not a version like 2.5.1")
    return text


def make_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python3 -m Tests.accuracy.scoring.api", description=__doc__)
    kinds = parser.add_subparsers(dest="kind", required=True)
    recorded = kinds.add_parser("replay", help="the recorded answers of a real cluster")
    recorded.add_argument("version", choices=replay.versions(ROOT))
    recorded.add_argument("--state", choices=replay.STATES, default="agree")
    simulated = kinds.add_parser("mock", help="simulated nodes with one service, `orders`")
    simulated.add_argument(
        "versions", nargs="+", type=version, metavar="VERSION", help="one for each node"
    )
    simulated.add_argument(
        "--stale", type=int, metavar="NODE", help=f"this node still has {mock.EXAMPLE_IP} online"
    )
    return parser


def main() -> None:
    parser = make_parser()
    arguments = parser.parse_args()
    with closing(Network()) as network, suppress(KeyboardInterrupt):
        if arguments.kind == "replay":
            cluster = replay.Cluster(network, ROOT, arguments.version, arguments.state)
            if cluster.has_login:
                print(f"NACOS_USERNAME={replay.USERNAME} NACOS_PASSWORD={cluster.password}")
        else:
            count = len(arguments.versions)
            if count >= BALANCER:
                parser.error(f"a cluster has at most {BALANCER - 1} nodes")
            if arguments.stale is not None and not 1 <= arguments.stale <= count:
                parser.error(f"--stale must be between 1 and {count}")
            mock.Cluster(network, *arguments.versions).put_example(arguments.stale)
        print(f"first node:    nacos://{network.host(1)}:{PORT}")
        print(f"load balancer: nacos://{network.host(BALANCER)}:{PORT}", flush=True)
        threading.Event().wait()


if __name__ == "__main__":
    main()
