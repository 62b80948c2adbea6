#!/bin/bash
# Starts the real API server and controllers in the sandbox, and kubelet.py in place of a scheduler and three kubelets.
set -euo pipefail

mkdir /run/kubernetes && cd /run/kubernetes
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem 2>/dev/null
echo 'secret,admin,admin,system:masters' >tokens
start() {
  setsid "${@:2}" </dev/null >"$SANDBOX/logs/$1" 2>&1 &
}

start etcd etcd --data-dir etcd --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379 \
  --listen-peer-urls http://127.0.0.1:12380
start kube-apiserver kube-apiserver --etcd-servers=http://127.0.0.1:12379 --bind-address=127.0.0.1 --advertise-address=10.244.0.1 \
  --tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens --authorization-mode=RBAC \
  --service-account-issuer=https://kubernetes --service-account-key-file=key.pem --service-account-signing-key-file=key.pem \
  --service-cluster-ip-range=10.96.0.0/16 --feature-gates=PodTopologyLabelsAdmission=true
{
  kubectl config set-cluster sandbox --server=https://127.0.0.1:6443 --certificate-authority="$PWD/cert.pem"
  kubectl config set-credentials admin --token=secret
  kubectl config set-context sandbox --cluster=sandbox --user=admin
  kubectl config use-context sandbox
  until kubectl get --raw /readyz 2>&1; do sleep 1; done
} >/dev/null
start kube-controller-manager kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0 \
  --controllers=statefulset,disruption,serviceaccount,job,cronjob,pvc-protection,endpointslice,garbagecollector
start kubelet python3 -u "$(dirname "$0")/kubelet.py"
