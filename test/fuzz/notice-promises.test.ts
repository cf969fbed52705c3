import type { Fleet } from '@windrose/fleet'
import { FAULTS, Network, worldsOf } from '../../packages/fleet/src/testing/promises/faults.ts'
import { playHistory } from '../../packages/fleet/src/testing/promises/fleet-world.ts'
import {
  createDraw,
  type History,
  printHistory,
  singleFaults,
} from '../../packages/fleet/src/testing/promises/histories.ts'
import type { Incident } from '../../packages/server/src/features/incidents/incident.ts'
import { IncidentInputsReader } from '../../packages/server/src/features/incidents/incident-inputs.ts'
import { stepIncidents } from '../../packages/server/src/features/incidents/step-incidents.ts'
import { AlertWatch } from '../../packages/server/src/features/notices/alert-watch.ts'
import type { Notice } from '../../packages/server/src/features/notices/compose-notice.ts'
import { Notifier } from '../../packages/server/src/features/notices/notifier.ts'
import type { SentNotices } from '../../packages/server/src/features/notices/sent-notices.ts'

/** Plays the histories of the health promises with the real code of incidents and notices. FUZZ_HISTORIES plays more. */
const COUNT = Number(process.env['FUZZ_HISTORIES'] ?? 25)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
/** Enough for the end of a flap penalty and the wait of the second server. */
const BEATS = 85
/** A verdict describes the last beats. */
const LAG = 6

interface Disk {
  incidents: readonly Incident[]
  sent: SentNotices
}

interface Sent extends Notice {
  readonly beat: number
  readonly from: number
  readonly isCut: boolean
}

/** Returns what the process does at each beat. */
function startProcess(fleet: Fleet, site: number, disk: Disk, send: (notice: Notice) => void): () => void {
  const name = `site${site}/ns${site}`
  const [inputs, alerts] = [new IncidentInputsReader(fleet, name), new AlertWatch(fleet, name)]
  const control = { url: '', listen: [{ address: '127.0.0.1', family: 4, port: 8053 }] }
  const configuration = { notify: [{ kind: 'command', command: 'page' }], control, sites: [] }
  const server = {
    host: { sendNotice: async (_, notice) => void send(notice) },
    served: { current: { compiled: { configuration } } },
    fleet,
    log: { info: () => undefined, warn: () => undefined, error: () => undefined },
  }
  const notifier = new Notifier(server, alerts, () => '')
  notifier.sent.follow(() => {
    disk.sent = notifier.sent.current
  })
  notifier.learn(disk.sent)
  return () => {
    disk.incidents = stepIncidents(disk.incidents, {
      ...inputs.poll(),
      moves: new Map([['web', { moves: [], weighted: { by: 'population', units: 0, moves: [] } }]]),
    })
    notifier.poll(disk.incidents)
  }
}

/** `isLocal`: the receiver runs beside each server, so it also gets the notices of those that are cut off. */
async function findFlaws({ world, episodes, restartAt, kill, always = [] }: History, isLocal: boolean) {
  const networkAt = (beat: number) =>
    new Network(world, [
      ...always,
      ...episodes.flatMap(({ from, to, fault }) => (beat >= from && beat < to ? fault : [])),
    ])
  const sites = Array.from({ length: world.sites }, (_, site) => site)
  const disks = sites.map((): Disk => ({ incidents: [], sent: {} }))
  const processes = new Map<Fleet, () => void>()
  const sent: Sent[] = []
  let beat = 0
  const restartsAt = (at: number, site: number) => {
    const isKilled = networkAt(at - 1).has('burn', site) || (kill?.site === site && kill.beat === at)
    return at === restartAt ? 'stop' : isKilled ? 'kill' : undefined
  }
  await playHistory(world, BEATS, networkAt, restartsAt, (at, servers, network) => {
    beat = at
    for (const { site, fleet } of servers) {
      if (network.has('burn', site) || (network.has('starve', site) && at % 6 > 0)) continue
      const send = (notice: Notice): void => {
        if (!isLocal && !networkAt(beat).reachesWorld(site)) throw new Error('no route')
        sent.push({ ...notice, beat, from: site, isCut: fleet.prober.isCut })
      }
      if (!processes.has(fleet)) processes.set(fleet, startProcess(fleet, site, disks[site]!, send))
      processes.get(fleet)!()
    }
  })

  const { fault, to: repairAt } = episodes[0]!
  const flawOf = (notice: Sent, i: number): string | undefined => {
    const { kind, subject, status, seenFrom, beat, from } = notice
    const site = Number(subject[4])
    const network = networkAt(beat)
    const fails = (place: number): boolean =>
      [network, networkAt(beat - LAG)].some((one) => !one.probes(place, site) || one.has('liar', place))
    const sharesStore = (other: Sent): boolean =>
      other.from === from ||
      world.stores.some((_, store) =>
        [from, other.from].every((one) => network.reachesStore(one, store) && !network.has('frozen', store)),
      )
    const before = sent.slice(0, i).filter((other) => other.kind === kind && other.subject === subject)
    if (notice.isCut && kind !== 'cut_off') return 'from a server that is cut off'
    if (before.some((other) => other.status === status && sharesStore(other))) return 'repeated'
    if (status === 'up') {
      if (before.length === 0) return 'an end without a beginning'
      return kind === 'site_down' && !sites.some((place) => network.probes(place, site)) ? 'not up' : undefined
    }
    if (beat > repairAt && episodes.length === 1) return 'after the repair'
    if (kind !== 'site_down') return undefined
    const isTrue =
      seenFrom.length === 0
        ? 2 * sites.filter(fails).length > sites.length
        : seenFrom.every((place) => fails(Number(place[4])))
    return isTrue ? undefined : 'not down'
  }
  const flaws = sent.flatMap((notice, i) => {
    const flaw = flawOf(notice, i)
    return flaw === undefined ? [] : [`${flaw}: beat ${notice.beat}, ns${notice.from}: ${notice.text}`]
  })
  const wanted = always.length > 0 ? undefined : WANTED[fault.kind]
  if (wanted !== undefined && !sent.some(({ kind, subject }) => kind === wanted && subject === `site${fault.at}`)) {
    flaws.push(`no notice of ${wanted}`)
  }
  const last = new Map(sent.map((notice) => [`${notice.kind} ${notice.subject}`, notice]))
  if (episodes.every(({ to }) => to < BEATS)) {
    flaws.push(...[...last.values()].flatMap(({ status, text }) => (status === 'down' ? [`never ended: ${text}`] : [])))
  }
  return flaws
}

const WANTED: Readonly<Record<string, Notice['kind']>> = {
  burn: 'site_down',
  endpoint: 'site_down',
  unprobed: 'endpoints_unconfirmed',
}

test(
  'with any single fault, every notice is true and sent once, a repair pages nobody, and a server that is cut off reports only that',
  async () => {
    const draw = createDraw(SEED)
    const all = worldsOf([2, 3, 4])
      .flatMap(singleFaults)
      .filter(({ world }) => world.manualFailback !== true)
    const byKind = Object.keys(FAULTS)
      .map((kind) => all.filter(({ episodes }) => episodes[0]!.fault.kind === kind))
      .filter((alike) => alike.length > 0)
    const flaws: string[] = []
    for (let i = 0; i < COUNT; i++) {
      const alike = byKind[i % byKind.length]!
      const history = alike[draw(alike.length)]!
      for (const flaw of await findFlaws(history, draw(2) === 0)) flaws.push(`${printHistory(history)}: ${flaw}`)
    }
    expect(flaws).toEqual([])
  },
  60_000 + COUNT * 10_000,
)
