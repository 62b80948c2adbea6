"""Stands in for 'docker compose up --wait'. It reads the JSON of the real 'docker-compose config', and leaves the containers running.

usage: compose.py USER, such as 12345:0. The user replaces that of the image.
"""
import json
import subprocess
import sys
import time

from containers import SANDBOX, Container, Network, output, publish_names

services = json.load(sys.stdin)["services"]
networks = {name: Network() for name in services}
publish_names((network.address, name) for name, network in networks.items())
containers = {}
for name, service in services.items():
    volume, temporary = service["volumes"][0], SANDBOX / f"tmp-{name}"
    # An engine fills a new volume from the image, with its owner and mode.
    output("cp", "-a", output("podman", "image", "mount", service["image"]) + volume["target"], SANDBOX / volume["source"])
    output("install", "-d", "-m", "1777", temporary)
    mounts = [(SANDBOX / volume["source"], volume["target"], True), (temporary, "/tmp", True)]
    containers[name] = Container(name, service["image"], networks[name], service["environment"], mounts, service["mem_limit"], user=sys.argv[1])
    for port in service["ports"]:
        subprocess.Popen(["socat", f"TCP-LISTEN:{port['published']},bind={port['host_ip']},fork", f"TCP:{name}:{port['target']}"],
                         stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

for name, container in containers.items():
    while container.start_inside(services[name]["healthcheck"]["test"][1:]).wait() != 0:
        if not container.is_running():
            sys.exit((SANDBOX / "logs" / name).read_text())
        time.sleep(0.5)
