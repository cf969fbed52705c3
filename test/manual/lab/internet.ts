import { execFileSync } from 'node:child_process'
import { eventually } from '../../support/processes.ts'
import { bootMachine, type Machine } from './machine.ts'

/** The resolver of all machines, and their router. */
export const RESOLVER = '203.0.113.1'
/** The name server of the root and of example.com. */
export const PARENT = '203.0.113.2'
/** On the machine `internet`. */
export const PARENT_ZONE = '/etc/bind/example.com.zone'

/**
 * The router between all machines, with no way out. It has every documentation address that no machine has, and answers HTTP and
 * HTTPS there. Names in example.com lead to it too.
 */
export async function bootInternet(folder: string): Promise<Machine> {
  const names = ['', '*.', '*.gslb.', '*.apps.gslb.']
    .map((start) => `DNS:${start}example.com`)
    .concat('DNS:example.org')
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -keyout web.key -out web.crt -subj /CN=lab`
  execFileSync('openssl', [...request.split(' '), '-addext', `subjectAltName=${names}`], { cwd: folder, stdio: 'pipe' })
  const internet = await bootMachine('internet', folder)
  const start = `$TTL 60\n@ SOA a.example.com. hostmaster.example.com. 1 1h 15m 1w 1\n@ NS a.example.com.\na.example.com. A ${PARENT}\n`
  internet.write('/etc/bind/root.zone', `${start}example.com. NS a.example.com.\n`)
  internet.write('/etc/bind/hints', `. 60 NS a.example.com.\na.example.com. 60 A ${PARENT}\n`)
  internet.write(PARENT_ZONE, `${start}* A 203.0.113.80\n`)
  internet.write(
    '/etc/bind/named.conf',
    `controls {};
options { directory "/etc/bind"; pid-file none; listen-on-v6 { none; }; dnssec-validation no; notify no; };
view resolver { match-destinations { ${RESOLVER}; }; allow-recursion { any; }; zone "." { type hint; file "hints"; }; };
view parent { recursion no; zone "." { type primary; file "root.zone"; }; zone example.com { type primary; file "${PARENT_ZONE}"; }; };
`,
  )
  internet.write('/etc/systemd/system/named.service', 'ExecStart=named -4 -g -n 1\n')
  await internet.run(`echo 1 > /proc/sys/net/ipv4/ip_forward
    for address in ${RESOLVER} ${PARENT}; do ip address add $address dev lo; done
    for network in 192.0.2 198.51.100 203.0.113; do ip route add local $network.0/24 dev lo table main; done
    cp /run/lab/shared/web.* . && touch posts mails
    # On a busy machine, slow endpoints would end drills and abort rollouts.
    nice -n -10 node /run/lab/checkout/test/manual/lab/web.mjs > /run/lab/web.log 2>&1 &`)
  await restartParent(internet)
  await internet.run('curl -fs --retry 100 --retry-delay 1 --retry-connrefused https://www.example.com/')
  return internet
}

/** Serves the edited zone example.com, and empties the cache of the resolver. */
export async function restartParent(internet: Machine): Promise<void> {
  await internet.run(`named-checkzone -i none example.com ${PARENT_ZONE} && systemctl restart named`)
  await eventually(
    () => internet.read('/run/lab/named.log'),
    (log) => / running$/m.test(log),
  )
}

/** Gives a machine the interface eth0. At the router, the other end has the machine's name. */
export async function connect(internet: Machine, name: string, machine: Machine, address: string): Promise<void> {
  await internet.run(`ip link delete ${name} 2> /dev/null
    ip link add name ${name} type veth peer name eth0 netns /run/lab/proc/${machine.pid}/ns/net &&
    ip link set ${name} up && ip address add ${RESOLVER} peer ${address} dev ${name}`)
  await machine.run(
    `ip link set eth0 up && ip address add ${address} peer ${RESOLVER} dev eth0 && ip route add default via ${RESOLVER}`,
  )
}

/** Puts a machine behind NAT. Nobody else reaches its private address, and it does not reach its own public one. */
export async function translate(internet: Machine, name: string, outer: string, inner: string): Promise<void> {
  await internet.run(`nft 'table ip nat_${name.replaceAll('-', '_')} {
    chain arriving { type filter hook prerouting priority raw;
      ip daddr ${inner} drop; iifname ${name} ip daddr ${outer} drop; ip daddr ${outer} ip daddr set ${inner}; }
    chain sent { type route hook output priority raw; ip daddr ${outer} ip daddr set ${inner}; }
    chain received { type filter hook input priority raw; ip saddr ${inner} ip saddr set ${outer}; }
    chain leaving { type filter hook postrouting priority raw; ip saddr ${inner} ip saddr set ${outer}; }
  }' && ip route add ${outer} dev ${name}`)
}

/** Starts Unbound on the machine `resolver`. It follows the delegation from the lab's root. */
export async function startUnbound(lab, { address, zone }): Promise<void> {
  const resolver = lab.on('resolver')
  resolver.write('/etc/unbound/hints', lab.on('internet').read('/etc/bind/hints'))
  resolver.write(
    '/etc/unbound/unbound.conf',
    `server:
  interface: ${address}
  access-control: 0.0.0.0/0 allow
  do-ip6: no
  use-syslog: no
  root-hints: /etc/unbound/hints
  module-config: "subnetcache iterator"
  client-subnet-zone: ${zone}
`,
  )
  resolver.write('/etc/systemd/system/unbound.service', 'ExecStart=unbound -d -p\n')
  await resolver.run('systemctl start unbound')
  await lab.untilShown('operator', `dig @${address} +short ${zone} SOA`, /hostmaster/)
}
