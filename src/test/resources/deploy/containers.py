"""Runs the entry point of an image as a container engine would, but without cgroups.

A container has its own network on the sandbox's bridge, its own processes, and the image's files as a read-only root.
usage: containers.py exec NAME COMMAND...
"""
import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SANDBOX = Path(os.environ["SANDBOX"])
RUNNING = Path("/run/running")
# Holds PORT HOST:PORT. Each container then finds that server on its own loopback, because S3 clients get no other endpoint.
FORWARD = Path("/run/forward")


def output(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()


def has_image(name):
    return subprocess.run(["podman", "image", "exists", name], check=False).returncode == 0


def publish_names(addresses_and_names):
    text = "".join(f"{address} {name}\n" for address, name in sorted(addresses_and_names))
    hosts = Path("/run/dns/hosts")
    if hosts.read_text() != text:
        hosts.with_suffix(".new").write_text(text)
        hosts.with_suffix(".new").replace(hosts)
        os.kill(int(Path("/run/dns/pid").read_text()), signal.SIGHUP)


class Network:
    """A network namespace with an address that none has had before."""

    def __init__(self):
        number = 2
        while not self._claim(number):
            number += 1
        self.name, self.address = f"net{number}", f"10.244.{number // 250}.{number % 250 + 2}"
        output("sh", "-ec", f"""
            ip netns add {self.name}
            ip link add {self.name} type veth peer name eth0 netns {self.name}
            ip link set {self.name} master pods up
            ip -n {self.name} address add {self.address}/16 dev eth0
            ip -n {self.name} link set eth0 up
            ip -n {self.name} link set lo up""")
        self.enter = ["nsenter", f"--net=/run/netns/{self.name}"]
        self.forwarder = None
        if FORWARD.exists():
            port, target = FORWARD.read_text().split()
            self.forwarder = subprocess.Popen([*self.enter, "socat", f"TCP-LISTEN:{port},bind=127.0.0.1,fork", f"TCP:{target}"])

    @staticmethod
    def _claim(number):
        try:
            os.mkdir(f"/run/dns/address-{number}")
            return True
        except FileExistsError:
            return False

    def close(self):
        if self.forwarder:
            self.forwarder.kill()
            self.forwarder.wait()
        output("ip", "link", "delete", self.name)


class Container:
    """`mounts` has tuples of a folder, its path in the container, and whether it is writable. `memory` stands for the cgroup's limit."""

    def __init__(self, name, image, network, variables, mounts, memory, command=None, arguments=None, user=None, group=None):
        self.name = name
        config = json.loads(output("podman", "image", "inspect", image))[0]["Config"]
        environment = {"HOME": "/", **dict(variable.split("=", 1) for variable in config["Env"]), **variables}
        environment["FLOTILLA_NODE_OPTIONS"] += f" -XX:MaxRAM={memory} -XX:TieredStopAtLevel=1"
        uid, gid = (user or config["User"]).split(":")
        as_user = ["setpriv", f"--reuid={uid}", f"--regid={gid}", f"--groups={group or gid}", "--no-new-privs", "--bounding-set=-all",
                   "env", "-i", "-C", config["WorkingDir"], *(f"{key}={value}" for key, value in environment.items())]
        words = (command or config["Entrypoint"]) + (arguments or ([] if command else config["Cmd"]))
        with open(SANDBOX / "logs" / name, "ab") as log:
            # As in a real container, its user can open its standard error again.
            self.copier = subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=log)
        os.fchown(self.copier.stdin.fileno(), int(uid), int(gid))
        self.process = subprocess.Popen(
            [*network.enter, "unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-ec",
             self._root_script(output("podman", "image", "mount", image), mounts), "sh", *as_user, *words],
            stdin=subprocess.DEVNULL, stdout=self.copier.stdin, stderr=subprocess.STDOUT)
        self.copier.stdin.close()
        self.pid = self._await_first_process()
        self.enter = ["nsenter", f"--target={self.pid}", "--mount", "--net", "--pid", "--root", "--wd", *as_user]
        (RUNNING / name).write_text(json.dumps(self.enter))

    @staticmethod
    def _root_script(files, mounts):
        mounts = [(shlex.quote(str(folder)), shlex.quote("root" + path), "rw" if is_writable else "ro") for folder, path, is_writable in mounts]
        return "\n".join([
            f"cd {tempfile.mkdtemp(dir='/run')} && mkdir upper work root",
            f"mount -t overlay -o lowerdir={files},upperdir=upper,workdir=work overlay root",
            *(f"mkdir -p {path} && mount --bind -o {mode} {folder} {path}" for folder, path, mode in mounts),
            "cp /run/dns/resolv.conf root/etc/resolv.conf && echo '127.0.0.1 localhost' >root/etc/hosts",
            "mount -t proc proc root/proc && mount --rbind /dev root/dev && mount -o remount,bind,ro root",
            'exec chroot root "$@"'])

    def _await_first_process(self):
        while self.is_running():
            children = subprocess.run(["pgrep", "-P", str(self.process.pid)], check=False, capture_output=True).stdout.split()
            if children:
                return int(children[0])
            time.sleep(0.02)
        return None

    def is_running(self):
        return self.process.poll() is None

    def start_inside(self, command):
        return subprocess.Popen([*self.enter, *command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def stop(self, grace_seconds):
        """Sends SIGTERM, and SIGKILL after the grace period. Returns the exit status."""
        try:
            if self.is_running():
                os.kill(self.pid, signal.SIGTERM if grace_seconds > 0 else signal.SIGKILL)
            self.process.wait(max(grace_seconds, 1))
        except (subprocess.TimeoutExpired, ProcessLookupError):
            self.process.kill()
        self.copier.wait()
        return self.process.wait()


if __name__ == "__main__":
    line = json.loads((RUNNING / sys.argv[2]).read_text()) + sys.argv[3:]
    os.execvp(line[0], line)
