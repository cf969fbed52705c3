import {
  type ClientClass,
  createHealthTable,
  decide,
  type Endpoint,
  fillHealth,
  type HealthTable,
  type Service,
  UP,
} from '@windrose/steering'
import { median } from '../measure/statistics.ts'
import type { Goal } from '../report/section.ts'
import type { Suite } from './bench.ts'

/** Duration of one measurement, in milliseconds. */
const SLICE_MS = 100
const WORLDS = [
  { sites: 3, endpoints: 6, max: 0.45 },
  { sites: 30, endpoints: 240, max: 0.15 },
]

/** Measures the cost of a decision, with and without its explanation. */
export const decisions: Suite = async (bench) => {
  const rows: string[][] = []
  const goals: Goal[] = []
  for (const { sites, endpoints, max } of WORLDS) {
    const service = serviceOf(sites, endpoints / sites)
    const health = allUp(endpoints)
    const client: ClientClass = { rule: -1, view: 0, sites: service.pools.map(({ site }) => site), areas: [] }
    for (const family of ['ipv4', 'ipv6'] as const) {
      bench.say(`decisions, ${sites} sites, ${family}`)
      const alone = () => decide(service, family, client, health).ttl
      const explained = () => {
        const { trace, leftOut } = decide(service, family, client, health)
        return trace.length + leftOut.length
      }
      microsecondsOf(alone)
      microsecondsOf(explained)
      const rounds = Array.from(
        { length: bench.rounds },
        () => [microsecondsOf(alone), microsecondsOf(explained)] as const,
      )
      const ratio = median(rounds.map(([single, both]) => single / both))
      rows.push([
        String(sites),
        String(endpoints),
        family,
        median(rounds.map(([single]) => single)).toFixed(2),
        median(rounds.map(([, both]) => both)).toFixed(2),
        ratio.toFixed(2),
      ])
      goals.push({
        what: `a decision beside an explained one, ${sites} sites, ${family}`,
        value: ratio,
        max,
        unit: '',
      })
    }
  }
  return {
    title: 'Decisions',
    text: 'The time of one decision of the policy nearest, with all endpoints up: without its explanation, as for an answer, and with it.',
    columns: ['sites', 'endpoints', 'family', 'decided µs', 'explained µs', 'ratio'],
    rows,
    goals,
  }
}

function microsecondsOf(work: () => number): number {
  const start = performance.now()
  let times = 0
  let sum = 0
  while (performance.now() - start < SLICE_MS) {
    for (let i = 0; i < 20; i++) sum += work()
    times += 20
  }
  if (sum < 0) throw new Error('a decision has no negative lifetime')
  return ((performance.now() - start) * 1000) / times
}

function serviceOf(sites: number, each: number): Service {
  const pools = Array.from({ length: sites }, (_, site) => ({
    site,
    siteName: `s${site}`,
    endpoints: Array.from({ length: each }, (_, i): Endpoint => {
      const index = site * each + i
      const kind = i % 2 === 0 ? 'ipv4' : 'ipv6'
      const target = kind === 'ipv4' ? [198, 51, site, i] : [0x20, 1, 0xd, 0xb8, ...new Array(10).fill(0), site, i]
      return { index, id: `near/s${site}/${i}`, kind, target: Uint8Array.from(target), label: `${i}`, weight: 1 }
    }),
  }))
  return {
    name: 'near',
    index: 0,
    pools,
    steps: [{ kind: 'nearest' }],
    answers: Number.POSITIVE_INFINITY,
    minAnswers: 1,
    missingFamily: 'same_site',
    panic: 0.5,
    onAllDown: 'serve_all',
    ttl: { max: 30, min: 5 },
    clientMap: 0,
  }
}

function allUp(endpoints: number): HealthTable {
  return fillHealth(createHealthTable(endpoints), UP)
}
