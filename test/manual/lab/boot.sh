#!/bin/bash
# The first process of a machine, in new namespaces: boot.sh NAME LAB_FOLDER CHECKOUT NODE
# What the machine writes to /etc, /var and its other system folders stays in its memory. It ends with its standard input.
set -eu
name=$1 lab=$2 disk=$2/disk
[ $$ = 1 ] || exit 1
read -r outer_pid _ < /proc/self/stat
mount -t tmpfs -o mode=755 disk "$disk"
mkdir -p "$disk"/run/lab/{bin,checkout,proc,shared} "$disk/home"
touch "$disk/run/lab/bin/node"
# Other users than root may not be allowed into the folders above these.
mount --bind -o ro "$3" "$disk/run/lab/checkout"
mount --bind "$4" "$disk/run/lab/bin/node"
mount --bind "$lab" "$disk/run/lab/shared"
mount --bind /proc "$disk/run/lab/proc"
mount --rbind "$disk/run" /run
mount -t proc proc /proc
mount -t sysfs sysfs /sys
for folder in /etc /srv /usr/local /usr/share /var; do
  mkdir -p "$disk/upper$folder" "$disk/work$folder"
  mount -t overlay -o "lowerdir=$folder,upperdir=$disk/upper$folder,workdir=$disk/work$folder" overlay "$folder"
done
mkdir /run/lab/home
ln -s /run/lab/checkout/packages/cli/bin/windrose.js /run/lab/bin/windrose
ln -s /run/lab/checkout/test/manual/lab/bin/* /run/lab/bin/

hostname "$name"
ip link set lo up
echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start
# /usr/lib is that of the real machine.
echo 'path-exclude=/usr/lib/windrose*' > /etc/dpkg/dpkg.cfg.d/lab
rm -rf /etc/resolv.conf /etc/windrose /var/lib/windrose
echo 'nameserver 203.0.113.1' > /etc/resolv.conf
printf '127.0.0.1 localhost %s\n::1 localhost\n' "$name" > /etc/hosts
cat /run/lab/shared/web.crt >> /etc/ssl/certs/ca-certificates.crt

# As the Debian package does.
id windrose > /dev/null 2>&1 || useradd --system --user-group --home-dir /var/lib/windrose windrose
mkdir -p /etc/windrose /etc/systemd/system
cp -rT /run/lab/checkout/deploy/drop-ins /usr/share/windrose
install -d -m 700 -o windrose -g windrose /var/lib/windrose

# apt and dpkg know nothing of the real machine. New folders also hide what its dpkg writes later.
rm -rf /etc/apt/{sources.list,sources.list.d,apt.conf.d} /var/lib/dpkg/{status,updates,triggers}
mkdir /var/lib/dpkg/{updates,triggers}
touch /var/lib/dpkg/status

# All machines have one key, for logins and as their host key. ssh.ts writes it.
sed -i 's|^root:.*|root:x:0:0::/run/lab/home:/bin/bash|' /etc/passwd
sed -i 's/^root:[^:]*/root:*/' /etc/shadow
ln -sf /run/lab/shared/ssh_config /etc/ssh/ssh_config
mkdir /run/sshd
# The router needs port 22 for endpoints.
[ "$name" = internet ] || /usr/sbin/sshd -f /run/lab/shared/sshd_config -E /run/lab/sshd.log \
  -o "SetEnv \"PATH=$PATH\" \"NODE_OPTIONS=$NODE_OPTIONS\" SSL_CERT_FILE=$SSL_CERT_FILE"

ln -sfn "/run/lab/proc/$outer_pid/root" "/run/lab/shared/$name.root"
echo "$outer_pid"
read -r _
