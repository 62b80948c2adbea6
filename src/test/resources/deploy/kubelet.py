"""Stands in for the scheduler, three kubelets and the cluster's DNS. The name of a Service resolves to its ready pods.

While /run/broken/NAMESPACE_POD exists, that pod's container is down. logs/stops says which pods were down at each SIGTERM.
"""
import base64
import http.server
import json
import os
import re
import shutil
import ssl
import tempfile
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path

from containers import SANDBOX, Container, Network, has_image, publish_names

TLS = ssl.create_default_context(cafile="/run/kubernetes/cert.pem")
NO_CHECKS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # A kubelet does not verify the certificates of probes.
NO_CHECKS.check_hostname, NO_CHECKS.verify_mode = False, ssl.CERT_NONE
ZONES = ["zone-a", "zone-b", "zone-c"]
PAUSE_SECONDS = 0.5
pods = {}


def api(path, method="GET", body=None):
    """Returns None if the object does not exist, or has been replaced."""
    kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request("https://127.0.0.1:6443" + path, body and json.dumps(body).encode(),
                                     {"Authorization": "Bearer secret", "Content-Type": kind}, method=method)
    try:
        with urllib.request.urlopen(request, context=TLS) as response:
            return json.load(response)
    except urllib.error.HTTPError as refusal:
        if refusal.code not in (404, 409):
            raise RuntimeError(refusal.read()) from refusal
        return None


def now():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


class NotStartable(Exception):
    pass


class Pod(threading.Thread):
    def __init__(self, pod):
        super().__init__(daemon=True)
        self.latest, self.spec, self.main = pod, pod["spec"], pod["spec"]["containers"][0]
        self.namespace, self.pod = pod["metadata"]["namespace"], pod["metadata"]["name"]
        self.key, self.objects = f"{self.namespace}_{self.pod}", f"/api/v1/namespaces/{self.namespace}"
        self.uid, self.owner = pod["metadata"]["uid"], pod["metadata"]["ownerReferences"][0]["uid"]
        self.network, self.container, self.reported, self.started, self.is_ready = Network(), None, None, None, False
        self.folder = Path(tempfile.mkdtemp(dir=SANDBOX))

    def run(self):
        while self.latest and "deletionTimestamp" not in self.latest["metadata"]:
            self.step()
            time.sleep(PAUSE_SECONDS if not self.is_ready else 2)
        if self.container and self.container.is_running():
            self.terminate()
        self.network.close()
        api(f"{self.objects}/pods/{self.pod}", "DELETE", {"gracePeriodSeconds": 0, "preconditions": {"uid": self.uid}})
        shutil.rmtree(self.folder)

    def step(self):
        if self.container and Path("/run/broken", self.key).exists():
            self.container.stop(0)
        if self.container and self.container.is_running():
            self.report("Running", {"running": {"startedAt": self.started}}, self.passes("readinessProbe"))
        elif self.container and self.spec["restartPolicy"] == "Never":
            status = self.container.stop(0)
            self.report("Failed" if status else "Succeeded", {"terminated": {"exitCode": status}})
        elif self.container:
            self.container = None
            self.report("Running", {"waiting": {"reason": "CrashLoopBackOff"}})
            time.sleep(5)
        elif not Path("/run/broken", self.key).exists():
            try:
                self.container, self.started = self.start_container(), now()
            except NotStartable as reason:
                self.report("Pending", {"waiting": {"reason": str(reason)}})

    def terminate(self):
        end = time.monotonic() + (self.latest["metadata"]["deletionGracePeriodSeconds"] if self.latest else 0)
        if "lifecycle" in self.main:
            hook = self.container.start_inside(self.main["lifecycle"]["preStop"]["exec"]["command"])
            while hook.poll() is None and time.monotonic() < end:
                time.sleep(PAUSE_SECONDS)
        down = sorted(other.pod for other in list(pods.values()) if other.owner == self.owner and other is not self and not other.is_ready)
        self.is_ready = False
        status = self.container.stop(end - time.monotonic())
        with open(SANDBOX / "logs/stops", "a") as stops:
            print(f"{self.key} status={status} down={','.join(down)}", file=stops)

    def passes(self, probe):
        if probe not in self.main:
            return True
        get = self.main[probe]["httpGet"]
        port = next(port["containerPort"] for port in self.main["ports"] if port["name"] == get["port"])
        try:
            urllib.request.urlopen(f"{get['scheme']}://{self.network.address}:{port}{get['path']}", context=NO_CHECKS,
                                   timeout=self.main[probe]["timeoutSeconds"]).close()
            return True
        except OSError:
            return False

    def report(self, phase, state, is_ready=False):
        self.is_ready = is_ready
        if self.reported != (phase, state, is_ready):
            self.reported = (phase, state, is_ready)
            api(f"{self.objects}/pods/{self.pod}/status", "PATCH", {"metadata": {"uid": self.uid}, "status": {
                "phase": phase, "podIP": self.network.address, "podIPs": [{"ip": self.network.address}],
                "conditions": [{"type": "Ready", "status": str(is_ready), "lastTransitionTime": now()}],
                "containerStatuses": [{"name": self.main["name"], "image": self.main["image"], "ready": is_ready, "state": state}]}})

    def start_container(self):
        if not has_image(self.main["image"]):
            raise NotStartable("ImagePullBackOff")
        variables = self.variables()
        mounts = [(self.volume(mount["name"]), mount["mountPath"], not mount.get("readOnly")) for mount in self.main["volumeMounts"]]
        command, arguments = ([self.expand(word, variables) for word in self.main.get(field, [])] for field in ("command", "args"))
        return Container(self.key, self.main["image"], self.network, variables, mounts, self.main["resources"]["limits"]["memory"][:-1],
                         command, arguments, group=self.spec["securityContext"].get("fsGroup"))

    @staticmethod
    def expand(text, variables):
        return re.sub(r"\$\$|\$\(([^)]*)\)", lambda found: variables.get(found[1], found[0]) if found[1] else "$", text)

    def data_of(self, kind, name, is_optional):
        found = api(f"{self.objects}/{kind}/{name}")
        if not found and not is_optional:
            raise NotStartable("CreateContainerConfigError")
        return {key: base64.b64decode(value).decode() if kind == "secrets" else value for key, value in (found or {}).get("data", {}).items()}

    def variables(self):
        variables = {}
        for source in self.main.get("envFrom", []):
            kind, reference = ("secrets", source["secretRef"]) if "secretRef" in source else ("configmaps", source["configMapRef"])
            variables.update(self.data_of(kind, reference["name"], reference.get("optional")))
        fields = {"metadata.name": self.pod, "metadata.namespace": self.namespace,
                  **{f"metadata.labels['{key}']": value for key, value in self.latest["metadata"]["labels"].items()}}
        for variable in self.main["env"]:
            variables[variable["name"]] = (fields.get(variable["valueFrom"]["fieldRef"]["fieldPath"], "") if "valueFrom" in variable
                                           else self.expand(variable.get("value", ""), variables))
        return variables

    def volume(self, name):
        volume = next(volume for volume in self.spec["volumes"] if volume["name"] == name)
        folder = self.folder / name
        if "persistentVolumeClaim" in volume:
            claim = api(f"{self.objects}/persistentvolumeclaims/{volume['persistentVolumeClaim']['claimName']}")
            if not claim or "deletionTimestamp" in claim["metadata"]:
                raise NotStartable("ContainerCreating")
            folder = SANDBOX / f"claim-{claim['metadata']['uid']}"
        folder.mkdir(exist_ok=True)
        os.chown(folder, 0, self.spec["securityContext"].get("fsGroup", 0))
        folder.chmod(0o777 if "emptyDir" in volume else 0o2775)
        if "secret" in volume:
            data = self.data_of("secrets", volume["secret"]["secretName"], volume["secret"].get("optional"))
            paths = {item["key"]: item["path"] for item in volume["secret"].get("items", [])} or {key: key for key in data}
            for key in data.keys() & paths.keys():
                (folder / paths[key]).write_text(data[key])
        return folder


class Logs(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        namespace, pod = self.path.split("/")[2:4]
        log = SANDBOX / "logs" / f"{namespace}_{pod}"
        self.send_response(200)
        self.end_headers()
        self.wfile.write(log.read_bytes() if log.exists() else b"")


def register_nodes():
    server = http.server.ThreadingHTTPServer(("10.244.0.1", 10250), Logs)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/run/kubernetes/cert.pem", "/run/kubernetes/key.pem")
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    for zone in ZONES:
        api("/api/v1/nodes", "POST", {"metadata": {"name": zone, "labels": {"topology.kubernetes.io/zone": zone}}, "status": {
            "addresses": [{"type": "InternalIP", "address": "10.244.0.1"}], "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}}}})


def follow_pods():
    listed = {pod["metadata"]["uid"]: pod for pod in api("/api/v1/pods")["items"]}
    for uid, pod in listed.items():
        about = pod["metadata"]
        if "nodeName" not in pod["spec"]:
            zone = ZONES[int(about["labels"].get("apps.kubernetes.io/pod-index", 0)) % len(ZONES)]
            api(f"/api/v1/namespaces/{about['namespace']}/pods/{about['name']}/binding", "POST",
                {"metadata": {"name": about["name"]}, "target": {"kind": "Node", "name": zone}})
        elif uid not in pods:
            pods[uid] = Pod(pod)
            pods[uid].start()
    for uid, pod in list(pods.items()):
        pod.latest = listed.get(uid)
        if not pod.latest and not pod.is_alive():
            del pods[uid]


def names_of_services():
    for endpoints in api("/apis/discovery.k8s.io/v1/endpointslices")["items"]:
        service = f"{endpoints['metadata']['labels']['kubernetes.io/service-name']}.{endpoints['metadata']['namespace']}.svc"
        for endpoint in endpoints["endpoints"] or []:
            if endpoint["conditions"]["ready"]:
                yield endpoint["addresses"][0], service
                if "hostname" in endpoint:
                    yield endpoint["addresses"][0], f"{endpoint['hostname']}.{service}"


register_nodes()
while True:
    follow_pods()
    publish_names(names_of_services())
    time.sleep(PAUSE_SECONDS)
