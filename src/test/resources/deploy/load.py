"""Writes new keys through a Service until the file load.stop exists, and notes each acknowledged one. 'check' reads them all back.

usage: load.py write|check URL, in a folder with ca.pem and alice.token
"""
import json
import ssl
import sys
import time
import urllib.request
import uuid
from pathlib import Path

TLS = ssl.create_default_context(cafile="ca.pem")
HEADERS = {"Authorization": "Bearer " + Path("alice.token").read_text().strip()}
NOTES = Path("load.acknowledged")


def send(method, path, body=None):
    with urllib.request.urlopen(urllib.request.Request(sys.argv[2] + path, body, HEADERS, method=method), context=TLS, timeout=20) as response:
        return response.read()


def write():
    with NOTES.open("a", buffering=1) as notes:
        while not Path("load.stop").exists():
            key = f"load/{uuid.uuid4()}"
            try:
                send("PUT", "/v1/kv/" + key, key.encode())
                print(key, file=notes)
            except OSError as failure:
                print(failure, file=sys.stderr)
            time.sleep(0.1)


def check():
    acknowledged, stored, query = set(NOTES.read_text().split()), set(), ""
    while query is not None:
        page = json.loads(send("GET", "/v1/kv?prefix=load/&values=none" + query))
        stored.update(item["key"] for item in page["items"])
        query = "&cursor=" + page["cursor"] if page.get("cursor") else None
    print(f"{len(acknowledged)} acknowledged, {len(acknowledged - stored)} lost")


{"write": write, "check": check}[sys.argv[1]]()
