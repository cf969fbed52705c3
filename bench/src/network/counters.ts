import { readFileSync } from 'node:fs'

/** The packets that an interface in the network namespace of this process has received. */
export function packetsReceived(device: string): number {
  return Number(new RegExp(`^ *${device}: *\\d+ +(\\d+)`, 'm').exec(readFileSync('/proc/self/net/dev', 'utf8'))![1])
}

/** The datagrams that the UDP sockets in the network namespace of a process have received, over IPv4. */
export function datagramsReceived(pid: number): number {
  return Number(/^Udp: (\d+)/m.exec(readFileSync(`/proc/${pid}/net/snmp`, 'utf8'))![1])
}
