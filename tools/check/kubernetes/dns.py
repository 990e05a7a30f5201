"""The cluster's name server. There is no kube-proxy, so every Service resolves to its pods."""

import re
import socket
import struct
import threading
from socketserver import BaseRequestHandler, ThreadingUDPServer

from . import api
from .isolation import NODE_IP

NAME = re.compile(r"(?:([\w-]+)\.)?([\w-]+)\.([\w-]+)\.svc\.cluster\.local")
# RFC 1035, section 4.1.
HEADER_BYTES = 12
FOUND, NO_SUCH_NAME = 0x8580, 0x8583
TYPE_A = b"\0\1"
# The name of the question, type A, class IN, valid for 1 s, 4 bytes.
RECORD_START = struct.pack("!HHHIH", 0xC000 + HEADER_BYTES, 1, 1, 1, 4)


def _addresses(name: str) -> list[str]:
    if not (match := NAME.fullmatch(name)):
        return []
    host, service, namespace = match.groups()
    subsets = api.request(f"/api/v1/namespaces/{namespace}/endpoints/{service}").get("subsets", [])
    pods = (pod for subset in subsets for pod in subset.get("addresses", []))
    return [pod["ip"] for pod in pods if host in (None, pod.get("hostname"))]


class _Handler(BaseRequestHandler):
    def handle(self) -> None:
        query, connection = self.request
        labels, end = [], HEADER_BYTES
        while length := query[end]:
            labels.append(query[end + 1 : end + 1 + length].decode())
            end += 1 + length
        addresses = _addresses(".".join(labels).lower())
        records = [RECORD_START + socket.inet_aton(ip) for ip in addresses if query[end + 1 : end + 3] == TYPE_A]
        header = query[:2] + struct.pack("!5H", FOUND if addresses else NO_SUCH_NAME, 1, len(records), 0, 0)
        connection.sendto(header + query[HEADER_BYTES : end + 5] + b"".join(records), self.client_address)


def start() -> None:
    threading.Thread(target=ThreadingUDPServer((NODE_IP, 53), _Handler).serve_forever, daemon=True).start()
