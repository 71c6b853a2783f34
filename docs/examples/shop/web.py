#!/usr/bin/python3
"""A small shop. GET / greets, POST /orders/ITEM stores an order, and GET /orders lists them."""

import http.server
import os
import subprocess

PSQL = ["psql", "-XqAt", "-h", os.environ["DB_HOST"], "-p", os.environ["DB_PORT"], "-U", "shop", "-d", "postgres", "-v", "ON_ERROR_STOP=1"]


def query(sql: str, item: str = "") -> tuple[int, str]:
    """The status and the text of the answer. psql finds the password in PGPASSWORD."""
    ran = subprocess.run([*PSQL, "-v", f"item={item}"], input=sql, stdout=subprocess.PIPE, text=True, check=False)
    return (200, ran.stdout) if ran.returncode == 0 else (503, "the database is away\n")


class Shop(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.path == "/orders":
            self.answer(*query("select item from orders order by id"))
        else:
            self.answer(200, f"{os.environ['GREETING']} from {os.environ['SERVICE_HOST']}\n")

    def do_POST(self) -> None:
        self.answer(*query("insert into orders (item) values (:'item') returning 'ordered ' || item", self.path.removeprefix("/orders/")))

    def answer(self, status: int, text: str) -> None:
        self.send_response(status)
        self.send_header("Content-Type", "text/plain")
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())


http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Shop).serve_forever()
