"""HTTP servers on a range of loopback addresses. Needs Linux, where all of 127/8 is local."""

import errno
import socket
import ssl
import sys
import threading
from collections.abc import Callable
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

PORT = 8848
# Nodes are numbered from 1. This is the number of the load balancer.
BALANCER = 9


@dataclass(frozen=True)
class Request:
    method: str
    # The path and query as they were sent.
    target: str
    path: str
    # From the query and the form.
    parameters: dict[str, str]
    token: str


# A status and a body. None closes the connection without an answer.
Response = tuple[int, str] | None
Responder = Callable[[Request], Response]


class _Server(ThreadingTCPServer):
    # Not `HTTPServer`, which looks up its own address in DNS.
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64

    def __init__(self, host: str, respond: Responder) -> None:
        super().__init__((host, PORT), _Handler)
        self.respond = respond

    def handle_error(self, request: Any, client_address: Any) -> None:
        # Clients give up on nodes that hang, and reject certificates.
        if not isinstance(sys.exception(), OSError):
            super().handle_error(request, client_address)


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: _Server

    def serve(self) -> None:
        form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        url = urlsplit(self.path)
        parameters = dict(parse_qsl(f"{url.query}&{form}"))
        token = (
            self.headers.get("accessToken")
            or self.headers.get("Authorization", "").removeprefix("Bearer ")
            or parameters.get("accessToken", "")
        )
        request = Request(self.command, self.path, url.path, parameters, token)
        response = self.server.respond(request)
        if response is None:
            self.close_connection = True
            return
        status, text = response
        body = text.encode()
        media_type = "application/json" if text[:1] in ("{", "[") else "text/plain;charset=UTF-8"
        self.send_response(status)
        self.send_header("Content-Type", media_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = serve

    def log_message(self, format: str, *args: Any) -> None:
        pass


class Network:
    """Reserves 127.77.N.1 to .9 until it is closed. Hosts without a server refuse connections."""

    def __init__(self) -> None:
        self.closed = threading.Event()
        self._servers: list[_Server] = []
        # Unlike a server's socket, this one is exclusive, so concurrent runs get different ranges.
        self._reservation = socket.socket()
        for number in range(256):
            self.prefix = f"127.77.{number}."
            try:
                self._reservation.bind((self.host(254), PORT))
                return
            except OSError as error:
                if error.errno != errno.EADDRINUSE:
                    self._reservation.close()
                    raise
        self._reservation.close()
        raise OSError(errno.EADDRINUSE, f"port {PORT} is in use; stop the Nacos on this machine")

    def host(self, number: int) -> str:
        return f"{self.prefix}{number}"

    def serve(self, number: int, respond: Responder, tls: ssl.SSLContext | None = None) -> None:
        server = _Server(self.host(number), respond)
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.2,), daemon=True).start()
        self._servers.append(server)

    def stop(self, number: int) -> None:
        """Refuses new connections to a host. Open ones still go to its responder."""
        for server in [one for one in self._servers if one.server_address[0] == self.host(number)]:
            self._servers.remove(server)
            server.shutdown()
            server.server_close()

    def close(self) -> None:
        self.closed.set()
        for server in self._servers:
            server.shutdown()
            server.server_close()
        self._reservation.close()
