#!/usr/bin/env bash
# Real Kubernetes clusters and a real Docker engine on one Linux machine, without an image registry and without a route out.
# "npm run test:clusters" uses it through lab.mjs.
#
#   export LAB=/var/tmp/lab PROGRAMS=/var/tmp/programs    # every user must be able to reach both
#   lab.sh world                    # machine 0 is the router, 10.0.0.1. Clients and mocks run there
#   lab.sh image NAME:TAG PROGRAM...                      # an image of local programs. Each new machine loads those in $LAB/images
#   lab.sh kubernetes 1             # a cluster of one node, 10.1.0.2. Its load balancers get 192.0.2.0/24
#   lab.sh docker 4                 # a Docker host, 10.4.0.2
#   lab.sh in 1 kubectl get pods
#   lab.sh down [N]
#
# All daemons run in a user namespace whose root is an unprivileged user outside, so the kernel refuses them every host-wide setting.
# If root were mapped to root, kubelet could set kernel.panic. Each machine has its own network, mount, PID and cgroup namespaces, and
# its cgroups lie below those of the caller. A machine ends with its first process, at the latest after LIFE seconds.
#
# These are real: etcd, API server, controller manager, scheduler, kubelet, kube-proxy, containerd, runc, CNI and dockerd.
# These are stand-ins: the load balancer grants spec.loadBalancerIP, cluster DNS is dnsmasq, and volumes are local folders.
set -Eeuo pipefail
trap 'echo "lab.sh:$LINENO: \"$BASH_COMMAND\" ended with $?" >&2' ERR
: "${LAB:?a folder for the state}" "${PROGRAMS:?the folder that micromamba made}"
OUTSIDE=1000000 LIFE=${LIFE:-7200} PUBLIC=(- 192.0.2 198.51.100 203.0.113 198.18.0)
CONTROLLERS="cpu cpuacct cpuset memory devices freezer blkio pids systemd"
export PATH=$PROGRAMS/bin:/usr/sbin:/usr/bin:/sbin:/bin

upto() { local end=$((SECONDS + $1)); shift; until "$@" >/dev/null 2>&1; do ((SECONDS < end)) || { echo "waited in vain for: $*" >&2; return 1; }; sleep 0.5; done; }
first() { cat "$LAB/$1.pid"; }
join() { local g; for g in $(cat "$LAB/cgroups"); do echo $BASHPID >"$g/$1/cgroup.procs"; done; }
group() { mkdir -p "$1"; if [ -e "$1/cpuset.cpus" ]; then cat "$1/../cpuset.cpus" >"$1/cpuset.cpus"; cat "$1/../cpuset.mems" >"$1/cpuset.mems"; fi; }
# Runs a command on machine N, with a clean environment.
inside() ( n=$1; shift; join "$n"
  exec nsenter -t "$(first "$n")" -U -n -m -p -u -i -C env -i -C "$PWD" PATH="$PATH" LAB="$LAB" PROGRAMS="$PROGRAMS" HOME="$LAB/$n" KUBECONFIG="$LAB/$n/kubeconfig" "$@" )
daemon() { setsid "$@" >"$HOME/$1.log" 2>&1 </dev/null & }

machine() { # N: the namespaces, and a cable to the router
  local n=$1 g
  for g in $(cat "$LAB/cgroups"); do group "$g/$n"; chown -R $OUTSIDE:$OUTSIDE "$g/$n"; done
  install -d -o $OUTSIDE -g $OUTSIDE "$LAB/$n"
  ( join "$n"; exec setsid nsenter -t "$(first users)" -U unshare -n -m -p -u -i -C --fork --kill-child --mount-proc \
      bash -c "sleep $LIFE & wait" ) >"$LAB/$n.log" 2>&1 </dev/null &
  # Until it has become unshare, that process has other children, which end at once.
  upto 20 grep -qx unshare /proc/$!/comm; upto 20 pgrep -P $!; pgrep -P $! >"$LAB/$n.pid"; upto 20 pgrep -P "$(first "$n")"
  inside "$n" "$LAB/lab.sh" _boot "$n"
  [ "$n" != 0 ] || return 0
  nsenter -t "$(first 0)" -n ip link add "to$n" type veth peer name eth0 netns "$(first "$n")"
  inside 0 sh -ec "ip addr add 10.$n.0.1/24 dev to$n; ip link set to$n up; ip route add ${PUBLIC[n]}.0/24 via 10.$n.0.2"
  inside "$n" sh -ec "ip addr add 10.$n.0.2/24 dev eth0; ip link set eth0 up; ip route add default via 10.$n.0.1"
}

_boot() { # Private copies of all folders that the daemons write to.
  local c d
  hostname "node$1"; ip link set lo up; echo 1 >/proc/sys/net/ipv4/ip_forward
  mount -t sysfs sysfs /sys; mount -t tmpfs tmpfs /sys/fs/cgroup; mount -t tmpfs tmpfs /run
  for c in $CONTROLLERS; do mkdir "/sys/fs/cgroup/$c"; mount -t cgroup -o "${c/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$c"; done
  for d in /var/lib /var/log /etc/docker; do [ -d $d ] || continue; mkdir -p "$HOME$d"; mount --bind "$HOME$d" $d; done
  echo 'nameserver 10.0.0.1' >"$HOME/resolv.conf"; mount --bind "$HOME/resolv.conf" /etc/resolv.conf
  mount --make-rshared /
}

image() { # NAME:TAG PROGRAM...: busybox and these programs, as an archive that Docker and containerd load. It sleeps by default.
  local name=$1 t p; shift; t=$(mktemp -d); mkdir -p "$t"/root/{bin,home,tmp,etc}; chmod 1777 "$t/root/tmp"
  for p in busybox "$@"; do p=$(command -v "$p"); cp -L "$p" "$t/root/bin/"
    { ldd "$p" 2>/dev/null || true; } | { grep -o '/[^ ]*' || true; } | xargs -r cp -L --parents -t "$t/root"; done
  for p in sh sleep; do ln -s busybox "$t/root/bin/$p"; done; echo ok >"$t/root/home/index.html"
  tar -C "$t/root" -cf "$t/layer.tar" .
  jq -n --arg id "sha256:$(sha256sum <"$t/layer.tar" | cut -c-64)" --arg cpu "$(dpkg --print-architecture)" \
    '{ architecture: $cpu, os: "linux", config: { Env: ["PATH=/bin"], Cmd: ["sleep", "86400"] }, rootfs: { type: "layers", diff_ids: [$id] } }' >"$t/config.json"
  jq -n --arg name "$name" '[{ Config: "config.json", RepoTags: [$name], Layers: ["layer.tar"] }]' >"$t/manifest.json"
  tar -C "$t" -cf "$LAB/images/${name//[\/:]/-}.tar" manifest.json config.json layer.tar; rm -r "$t"
}

world() {
  local c g
  mkdir -p "$LAB/images"; install -m 755 "$0" "$LAB/lab.sh"
  for c in $CONTROLLERS; do g=/sys/fs/cgroup/$c$(awk -F: -v c="$c" '$2 ~ "(^|[,=])" c "(,|$)" { print $3 }' /proc/self/cgroup)/lab-$$; group "$g"; echo "$g"; done >"$LAB/cgroups"
  setsid unshare -U -n sleep "$LIFE" >/dev/null 2>&1 </dev/null & echo $! >"$LAB/users.pid"
  upto 20 grep -qx sleep /proc/$!/comm
  echo "0 $OUTSIDE 65536" >/proc/$!/uid_map; echo "0 $OUTSIDE 65536" >/proc/$!/gid_map
  machine 0; inside 0 ip addr add 10.0.0.1/32 dev lo
  image localhost/pause:1; image busybox:1.37; image docker.io/library/redis:7 redis-server redis-cli
}

_docker() {
  daemon dockerd --oom-score-adjust=0
  upto 90 docker info
  for f in "$LAB"/images/*.tar "$LAB"/bases/*.tar; do docker load -q -i "$f"; done
}

_kubernetes() {
  local n=$1 ip=10.$1.0.2 f i; cd "$HOME"; mkdir -p cni hosts
  openssl req -x509 -newkey rsa:2048 -nodes -keyout api.key -out api.crt -subj /CN=api -addext "subjectAltName=IP:$ip,IP:10.96.0.1" 2>/dev/null
  echo 'secret,admin,1,system:masters' >tokens.csv
  cat >kubeconfig <<Y
{ apiVersion: v1, kind: Config, current-context: lab, contexts: [{ name: lab, context: { cluster: lab, user: lab } }], users: [{ name: lab, user: { token: secret } }],
  clusters: [{ name: lab, cluster: { server: "https://$ip:6443", certificate-authority: $HOME/api.crt } }] }
Y
  sed -i '1i ---' kubeconfig; chmod 600 kubeconfig
  cat >cni/10.conflist <<Y
{ "cniVersion": "0.4.0", "name": "pods", "plugins": [{ "type": "ptp", "ipMasq": true,
  "ipam": { "type": "host-local", "subnet": "10.244.0.0/24", "routes": [{ "dst": "0.0.0.0/0" }] } }] }
Y
  cat >containerd.toml <<Y
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  restrict_oom_score_adj = true   # an unprivileged user may not lower it
  disable_apparmor = true
  cni = { bin_dir = "/usr/lib/cni", conf_dir = "$HOME/cni" }
Y
  cat >kubelet.yaml <<Y
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: { KubeletInUserNamespace: true }   # go on without the host-wide sysctls
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
clusterDNS: [$ip]
clusterDomain: cluster.local
failSwapOn: false
oomScoreAdj: 0
volumePluginDir: $HOME/plugins
imageGCHighThresholdPercent: 100                 # nothing could be pulled again
evictionHard: { memory.available: 100Mi }
Y
  daemon etcd --data-dir etcd --unsafe-no-fsync
  daemon containerd --config containerd.toml
  daemon kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address="$ip" --tls-cert-file=api.crt --tls-private-key-file=api.key \
    --service-account-key-file=api.key --service-account-signing-key-file=api.key --service-account-issuer=https://kubernetes.default \
    --token-auth-file=tokens.csv --authorization-mode=RBAC --service-cluster-ip-range=10.96.0.0/16 --kubelet-preferred-address-types=InternalIP
  upto 60 ctr version
  for f in "$LAB"/images/*.tar; do ctr -n k8s.io images import "$f" >/dev/null; done
  upto 240 curl -f --cacert api.crt -H 'Authorization: Bearer secret' "https://$ip:6443/readyz"
  daemon kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --service-account-private-key-file=api.key --root-ca-file=api.crt
  daemon kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
  daemon kubelet --kubeconfig=kubeconfig --config=kubelet.yaml --node-ip="$ip" --cloud-provider=
  # The zeros leave the settings of conntrack alone.
  daemon kube-proxy --kubeconfig=kubeconfig --cluster-cidr=10.244.0.0/24 --feature-gates=KubeletInUserNamespace=true \
    --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
  daemon dnsmasq -k -C /dev/null -u root -g root --no-hosts --no-resolv --local=/#/ --hostsdir="$HOME/hosts" --bind-interfaces --listen-address="$ip" --log-facility=-
  daemon bash "$LAB/lab.sh" _services
  # "local" volumes get the pod's fsGroup, as cloud disks do; hostPath volumes would not.
  for i in $(seq 20); do mkdir -p "volumes/$i"; cat <<Y
---
{ apiVersion: v1, kind: PersistentVolume, metadata: { name: v$i }, spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], local: { path: $HOME/volumes/$i },
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: Exists }] }] } } } }
Y
  done | kubectl create -f - >/dev/null
  upto 120 kubectl get serviceaccount default
  kubectl run first --image=localhost/pause:1 --image-pull-policy=Never >/dev/null
  kubectl wait --for=condition=Ready pod/first --timeout=180s >/dev/null; kubectl delete pod first --now --wait=false >/dev/null
}

_services() { # Cluster DNS, and the load balancer. kube-proxy then takes the packets for the granted address, and keeps their source.
  local round space name inner wanted granted
  for round in $(seq 20); do
    kubectl get services -A -w -o jsonpath='{.metadata.namespace},{.metadata.name},{.spec.clusterIP},{.spec.loadBalancerIP},{.status.loadBalancer.ingress[0].ip}{"\n"}' |
    while IFS=, read -r space name inner wanted granted; do
      echo "$inner $name.$space.svc.cluster.local" >"$HOME/hosts/$name.$space"
      [ -z "$wanted" ] || [ "$wanted" = "$granted" ] ||
        kubectl -n "$space" patch service "$name" --subresource=status --type=merge -p "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"$wanted\"}]}}}" || true
    done || sleep 5
  done
}

explain() { # N: the end of each log of a machine that has not started
  local f
  for f in "$LAB/$1.log" "$LAB/$1"/*.log; do [ ! -s "$f" ] || { echo "--- ${f#"$LAB/"}"; tail -n 8 "$f"; }; done >&2
}

# Only processes of the lab have joined its cgroups. So this also finds a machine that has failed before it noted its first process.
dissolve() { [ ! -d "$1" ] || { find "$1" -name cgroup.procs -exec cat {} + | xargs -r kill -KILL || true; find "$1" -depth -type d -delete; }; }

down() { # [N]. It goes on after an error, so that the other machines end too.
  local g code=0
  if [ -z "${1:-}" ] && grep -qs " $OUTSIDE " "/proc/$(first users)/uid_map"; then kill -KILL "$(first users)"; fi
  for g in $(cat "$LAB/cgroups"); do upto 60 dissolve "$g/${1:-}" || code=1; done
  [ -z "${1:-}" ] || rm -rf "${LAB:?}/$1" "$LAB/$1.pid"
  return $code
}

case ${1:-} in
  kubernetes | docker) trap "[ \$? = 0 ] || explain $2" EXIT; machine "$2"; inside "$2" "$LAB/lab.sh" "_$1" "$2"; echo "$1 $2 is ready after $SECONDS s" ;;
  in) trap - ERR; shift; inside "$@" ;;
  world | image | down | _*) "$@" ;;
  *) sed -n '2,/^set /s/^# \?//p' "$0"; exit 2 ;;
esac
