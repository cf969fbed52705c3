import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { WITH_SBIN } from '../network/own-network.ts'
import type { Suite } from '../suites/bench.ts'
import { type Played, playShape } from './play-shape.ts'
import { reportCosts } from './report-costs.ts'
import { SHAPES } from './shapes.ts'

/** Times each command, and each route of the dashboard, with configurations of several shapes. */
export const commands: Suite = async (bench) => {
  // The origins answer at all IPv6 addresses of the endpoints, as they do in 127.0.0.0/8.
  writeFileSync('/proc/sys/net/ipv6/ip_nonlocal_bind', '1')
  for (const line of ['address replace 2001:db8:ffff::1/128 dev lo', 'route replace local 2001:db8::/32 dev lo'])
    execFileSync('ip', ['-6', ...line.split(' ')], { env: WITH_SBIN })
  const played = new Map<string, Played>()
  for (const name of bench.shapes ?? Object.keys(SHAPES))
    played.set(name, await playShape({ ...bench, say: (line) => bench.say(`${name}: ${line}`) }, SHAPES[name]!))
  return reportCosts(played)
}
