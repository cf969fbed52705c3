import { packRevision } from '@windrose/config'
import { SERVERS } from '../manual/lab/lab.ts'
import { eventually } from '../support/processes.ts'
import { type AgeingFleet, WEB, ZONE } from './ageing-fleet.ts'
import { Clients, NEAR, type Question } from './clients.ts'
import type { Scorecard } from './scorecard.ts'

/** With a small zone, copies that stay in memory would not show. */
const HOSTS = 100_000
const NEW_ADDRESSES = 100
const DRAINS = 30
/** A plan takes as long as the rest of a round. So only one edit in this many has one, and the others go straight to the API. */
const PLAN_ROUNDS = 6
const ZONE_FILE = `gslb/${ZONE}.zone`

const addressOfHost = (i: number): string => `198.19.${(i >> 8) & 255}.${i & 255}`

/** What happens to a fleet in each round. The clients must get each change, and keep it. */
export class DailyWork {
  readonly #fleet: AgeingFleet
  readonly #card: Scorecard
  readonly clients: Clients
  /** How long each outage stayed in the answers. */
  readonly failoverSeconds: number[] = []

  constructor(fleet: AgeingFleet, card: Scorecard) {
    this.#fleet = fleet
    this.#card = card
    this.clients = new Clients(fleet.lab)
  }

  /** Adds the records, and a service for an autoscaler, to the files of `init`. */
  async prepare(): Promise<void> {
    const operator = this.#fleet.lab.on('operator')
    const hosts = Array.from({ length: HOSTS }, (_, i) => `host${i} A ${addressOfHost(i)}\n`)
    operator.write(ZONE_FILE, operator.read(ZONE_FILE) + hosts.join(''))
    operator.merge('gslb/gslb.yaml', {
      checks: { round0: { type: 'tcp', port: 80 } },
      services: { shop: { policy: 'nearest', checks: ['round0'], pools: { fra: [], iad: ['198.51.100.20'] } } },
      zones: { [ZONE]: { steer: { shop: 'shop' } } },
    })
    await this.#fleet.lab.on('internet').run('ip route add local 198.18.0.0/16 dev lo table main')
  }

  async play(round: number): Promise<void> {
    const work = Promise.all([this.#edit(round), this.#replaceAndDrain(round), this.#failSite(round)])
    this.#card.add('answers', await this.clients.askDuring(work, () => this.#steadyQuestions()))
  }

  validate(): Promise<void> {
    return this.#card.addLasting('signatures', () => this.clients.validate(['www', 'host1', 'missing']))
  }

  #steadyQuestions(): Question[] {
    const host = this.clients.asked % HOSTS
    return [
      { name: `host${host}`, allowed: [addressOfHost(host)] },
      { name: `missing${host}`, allowed: [] },
      { name: 'www', allowed: Object.values(WEB) },
    ]
  }

  /** Adds a record, and renames a check. */
  async #edit(round: number): Promise<void> {
    const fleet = this.#fleet
    const operator = fleet.lab.on('operator')
    const rollouts = async () => JSON.parse(await fleet.call('ns1', 'GET', '/api/v1/rollouts'))
    await operator.run(`echo 'round${round} A 192.0.2.80' >> ${ZONE_FILE} &&
      sed -i s/round${round - 1}/round${round}/ gslb/gslb.yaml`)
    // The other rounds use the API, so the folder's record looks outdated.
    if (round % PLAN_ROUNDS === 1) await operator.run('windrose apply gslb/gslb.yaml --yes --force')
    else {
      const revision = await packRevision(operator.pathOf('gslb/gslb.yaml'))
      await fleet.call('ns1', 'POST', '/api/v1/rollouts', {
        files: revision.files,
        parent: (await rollouts()).head,
        author: 'soak',
      })
    }
    await eventually(rollouts, ({ settled }) => settled)
    await this.#expect({ name: `round${round}`, allowed: ['192.0.2.80'] })
  }

  async #replaceAndDrain(round: number): Promise<void> {
    const fleet = this.#fleet
    const server = SERVERS[round % 2]!
    const endpoints = Array.from({ length: NEW_ADDRESSES }, (_, i) => `198.18.${round}.${i + 1}`)
    await fleet.call(server, 'PUT', '/api/v1/services/shop/pools/fra/sources/scaler', { endpoints })
    await this.#expect({ name: 'shop', allowed: endpoints })
    const ids: string[] = []
    for (const address of endpoints.slice(0, DRAINS)) {
      const drain = { target: `shop/fra/${address}`, action: 'drain', reason: 'deploy', author: 'soak', for: '1d' }
      ids.push(JSON.parse(await fleet.call(server, 'POST', '/api/v1/overrides', drain)).override.id)
    }
    await this.#expect({ name: 'shop', allowed: endpoints.slice(DRAINS) })
    // The other half expires.
    for (const id of ids.slice(DRAINS / 2)) await fleet.call(server, 'DELETE', `/api/v1/overrides/${id}?by=soak`)
  }

  async #failSite(round: number): Promise<void> {
    const [site, other] = round % 2 === 0 ? (['fra', 'iad'] as const) : (['iad', 'fra'] as const)
    const leadsTo = (address: string): Question => ({ name: 'www', subnet: NEAR[site], allowed: [address] })
    await this.#expect(leadsTo(WEB[site]))
    await this.#fleet.lab.setFailing(WEB[site], true)
    const failedAt = performance.now()
    await this.#expect(leadsTo(WEB[other]))
    this.failoverSeconds.push((performance.now() - failedAt) / 1000)
    this.#card.add('answers', await this.clients.ask(Array(25).fill(leadsTo(WEB[other]))))
    await this.#fleet.lab.setFailing(WEB[site], false)
    await this.#expect(leadsTo(WEB[site]))
  }

  /** One answer has only some addresses of a large pool, so this waits for several right ones in a row. */
  #expect(question: Question): Promise<void> {
    return this.#card.addLasting('answers', () => this.clients.ask(Array(3).fill(question)))
  }
}
