"""Forwards one port of this machine to another, but loses the response to the first PUT of OpenTofu's lock."""
import socket
import socketserver
import sys
import threading

PORT, TARGET = int(sys.argv[1]), int(sys.argv[2])
first = threading.Semaphore(1)


class Forwarder(socketserver.BaseRequestHandler):
    loses = False

    def handle(self) -> None:
        with socket.create_connection(("127.0.0.1", TARGET)) as server:
            threading.Thread(target=self.forward_requests, args=(server,), daemon=True).start()
            while data := server.recv(65536):
                if self.loses:
                    print("lost", data.splitlines()[0].decode(), flush=True)
                    return
                self.request.sendall(data)

    def forward_requests(self, server: socket.socket) -> None:
        while data := self.request.recv(65536):
            if data.startswith(b"PUT ") and b".tflock" in data.splitlines()[0] and first.acquire(blocking=False):
                self.loses = True
            server.sendall(data)


socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("127.0.0.1", PORT), Forwarder).serve_forever()
