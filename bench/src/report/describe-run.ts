import { spawnSync } from 'node:child_process'
import { cpus, release, totalmem } from 'node:os'
import { WITH_SBIN } from '../network/own-network.ts'

/** The programs that windrose is compared with, and how each prints its version. */
const PEERS = [
  { program: 'gdnsd', name: 'gdnsd', flag: '--version', pattern: /gdnsd version (\S+)/ },
  { program: 'knotd', name: 'Knot', flag: '--version', pattern: /version (\S+)/ },
  { program: 'pdns_server', name: 'PowerDNS', flag: '--version', pattern: /Server (\S+)/ },
  { program: 'haproxy', name: 'HAProxy', flag: '-v', pattern: /version ([\d.]+)/ },
] as const

/** The version of a peer on the `PATH`. Throws if it prints none. */
export function peerVersion(program: (typeof PEERS)[number]['program']): string {
  const { flag, pattern } = PEERS.find((peer) => peer.program === program)!
  const { stdout, stderr } = spawnSync(program, [flag], { encoding: 'utf8', env: WITH_SBIN })
  const version = pattern.exec(`${stdout}${stderr}`)?.[1]
  if (version === undefined) throw new Error(`${program} ${flag} printed no version: ${stdout}${stderr}`)
  return version
}

/** The note under a table: its command, date, machine and Node.js, and the peers among `programs`. */
export function describeRun(command: string, programs: readonly string[]): string {
  const peers = PEERS.filter(({ program }) => programs.includes(program)).map(
    ({ program, name }) => `${name} ${peerVersion(program)}`,
  )
  const machine = `${cpus().length} cores, ${cpus()[0]?.model.trim()}, ${Math.round(totalmem() / 2 ** 30)} GiB, Linux ${release()}`
  return `Measured with \`${command}\` on ${new Date().toISOString().slice(0, 10)}:
${machine}; ${[`Node.js ${process.version}`, ...peers].join(', ')}.\n`
}
