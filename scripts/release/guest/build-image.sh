#!/bin/bash
# Writes a small Debian 12 into the current folder: disk.img, vmlinuz, initrd.img, and the key of its root.
# The guest is 192.0.2.53. Its resolver is 192.0.2.1, and it has no default route.
set -euo pipefail
umask 022
trap 'rm -rf --one-file-system root' EXIT

# The namespace takes mmdebstrap's mounts with it, however the build ends.
unshare --mount mmdebstrap --quiet --variant=apt --dpkgopt=force-unsafe-io \
  --include=systemd-sysv,systemd-resolved,udev,dbus,linux-image-cloud-amd64,dropbear,openssh-sftp-server,iproute2,procps,adduser,libatomic1,sudo \
  --essential-hook='mkdir -p "$1/srv/apt"' \
  --essential-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install -qq --download-only -o "Dir::Cache::Archives=$1/srv/apt" redis-server' \
  bookworm root

# Redis is not installed, but apt finds it in a repository on the guest's own disk.
for file in root/srv/apt/*.deb; do
  dpkg-deb --field "$file"
  printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "${file##*/}" "$(stat -c %s "$file")" "$(sha256sum < "$file" | cut -d ' ' -f 1)"
done > root/srv/apt/Packages
echo 'deb [trusted=yes] file:/srv/apt ./' > root/etc/apt/sources.list

ssh-keygen -q -t ed25519 -N '' -C guest -f key
install -D -m 600 key.pub root/root/.ssh/authorized_keys
echo ns1 > root/etc/hostname
echo '127.0.0.1 localhost ns1' > root/etc/hosts
ln -sf /run/systemd/resolve/stub-resolv.conf root/etc/resolv.conf
cat > root/etc/systemd/resolved.conf <<END
[Resolve]
DNS=192.0.2.1
FallbackDNS=
LLMNR=no
MulticastDNS=no
END
cat > root/etc/systemd/network/eth0.network <<END
[Match]
Name=eth0
[Network]
Address=192.0.2.53/24
LinkLocalAddressing=no
IPv6AcceptRA=no
END
chroot root systemctl --quiet enable systemd-networkd systemd-networkd-wait-online

cp -L root/vmlinuz root/initrd.img .
mke2fs -q -t ext4 -d root disk.img 4G
