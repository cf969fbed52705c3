import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { StatusBody } from '@windrose/api'
import { PARENT } from '../manual/lab/internet.ts'
import { ADDRESSES, Lab, SERVERS } from '../manual/lab/lab.ts'
import { ROOT } from '../source-files.ts'
import { eventually } from '../support/processes.ts'
import { BUNDLE, copyBundle } from './copy-bundle.ts'

export const ZONE = 'gslb.example.com'
/** The endpoints of the service that `init` writes. */
export const WEB = { fra: '192.0.2.10', iad: '198.51.100.10' } as const
const DAY_MS = 86_400_000

export type ServerName = (typeof SERVERS)[number]

/** What the receiver got. */
export interface Message {
  readonly status: 'down' | 'up'
  readonly kind: string
  readonly subject: string
  readonly severity: 'page' | 'ticket'
  readonly text: string
}

const TESTS = '/run/lab/checkout/test'
const FOLLOW_JUMPS = `export LD_PRELOAD=/run/lab/shared/shift-clocks.so CLOCK_SHIFT_FILE=/run/lab/shared/shift
  NODE_OPTIONS+=' --require ${TESTS}/support/mild-priorities.cjs --require ${TESTS}/soak/log-heap.cjs'
  mount --bind /run/lab/shared/bundle /run/lab/checkout/${BUNDLE}`

/** A fleet of `init --servers` with a signed zone, in a lab. The clocks of its machines and of the operator jump together. */
export class AgeingFleet {
  readonly lab: Lab = new Lab()
  #day = 0
  #requests = 0

  /** The sum of all jumps. */
  get day(): number {
    return this.#day
  }

  /** `vantages` get an agent each. `edit` may change the files of `init` before they go to the machines. */
  async start(vantages: readonly string[], edit?: () => Promise<void>): Promise<void> {
    const { lab } = this
    const source = join(ROOT, 'test/soak/shift-clocks.c')
    execFileSync('gcc', ['-shared', '-fPIC', '-O2', '-o', join(lab.folder, 'shift-clocks.so'), source])
    writeFileSync(join(lab.folder, 'shift'), new BigInt64Array(1))
    copyBundle(join(lab.folder, 'bundle'))
    const agents = Object.fromEntries(vantages.map((vantage, i) => [`agent-${vantage}`, `203.0.113.${40 + i}`]))
    const members = { ns1: ADDRESSES.ns1, ns2: ADDRESSES.ns2, ...agents }
    await lab.boot(members)
    for (const name of ['operator', ...Object.keys(members)]) await lab.on(name).run(FOLLOW_JUMPS)

    const operator = lab.on('operator')
    await operator.run(`windrose init --zone ${ZONE} --site fra=${WEB.fra} --site iad=${WEB.iad} \
      --check https://www.example.com/healthz --servers fra=${ADDRESSES.ns1},iad=${ADDRESSES.ns2} \
      --agent ${vantages.join(' ')} --notify json=http://pager.example.com/ &&
      windrose keys dnssec generate ${ZONE} --dir dnssec-keys > ds &&
      sed -i 's/OPTIONS="/&--control ${PARENT}:53 /' agent-*/windrose-agent`)
    lab.nameControlServer('.', false)
    operator.merge('gslb/gslb.yaml', { zones: { [ZONE]: { dnssec: { keys: 'dnssec-keys' } } } })
    await edit?.()
    for (const name of SERVERS) await operator.run(`cp -r dnssec-keys gslb/* ${name}/windrose/`)
    await lab.followNextSteps(Object.keys(members))
    await lab.addToParent(operator.read('ds'))
    // That has restarted the resolver. A server that asked it for the DS record just then would have a problem for five minutes.
    for (const name of SERVERS) await lab.on(name).run('systemctl restart windrose')
    await eventually(
      async () => (await this.statuses()).flatMap(({ servers, agents }) => [...servers, ...agents]),
      (all) => all.filter(({ state }) => state === 'voting').length === SERVERS.length * Object.keys(members).length,
    )
  }

  /** Resolves when both servers have heard each other at the new time. */
  async jump(days: number): Promise<void> {
    this.#day += days
    // The file is mapped, so it must never be truncated.
    writeFileSync(join(this.lab.folder, 'shift'), BigInt64Array.of(BigInt((this.#day * DAY_MS) / 1000)), { flag: 'r+' })
    const earliest = Date.now() + (this.#day - 1) * DAY_MS
    const isThere = ({ now, servers }: StatusBody): boolean =>
      Date.parse(now) > earliest && servers.filter(({ state }) => state === 'voting').length === SERVERS.length
    await eventually(
      () => this.statuses(),
      (all) => all.every(isThere),
    )
  }

  /** Calls a server's API on its own machine, where it needs no certificate. */
  call(server: ServerName, method: string, path: string, body?: object): Promise<string> {
    const file = `request-${this.#requests++}.json`
    if (body !== undefined) this.lab.on(server).write(file, JSON.stringify(body))
    const data = body === undefined ? '' : `--json @${file}`
    return this.lab.on(server).run(`curl -sS --fail-with-body --oauth2-bearer "$(< /var/lib/windrose/token)" \
      -X ${method} ${data} 'http://127.0.0.1:8053${path}'`)
  }

  /** In the order of SERVERS. */
  statuses(): Promise<StatusBody[]> {
    return Promise.all(SERVERS.map(async (name) => JSON.parse(await this.call(name, 'GET', '/api/v1/status'))))
  }

  /** Oldest first. */
  messages(): Message[] {
    const bodies =
      this.lab
        .on('internet')
        .read('posts')
        .match(/\{.*\n/g) ?? []
    return bodies.map((body) => JSON.parse(body))
  }
}
