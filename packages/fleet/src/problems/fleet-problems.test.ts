import { readServerBody } from '../replication/entries/server-body.ts'
import type { Peer } from '../replication/peers.ts'
import { EPOCH } from '../testing/fleet.ts'
import type { SiteUse } from '../verdicts/capacity/load-sharing.ts'
import { findDifferences, findFullSites } from './fleet-problems.ts'
import { type FoundProblem, Problems } from './problems.ts'

const lines: string[] = []
const log = {
  info: (_: object, message: string) => void lines.push(`info: ${message}`),
  warn: (_: object, message: string) => void lines.push(`warn: ${message}`),
  error: (_: object, message: string) => void lines.push(`error: ${message}`),
}
beforeEach(() => void lines.splice(0))

test('a problem is logged once when it begins and once when it ends; some kinds only if they last for a while', () => {
  let time = 0
  const problems = new Problems(log, { now: () => time, timeMs: () => EPOCH - time })
  const lost: FoundProblem = { level: 'warn', subject: 'a', message: 'a lost' }
  const full: FoundProblem = { level: 'error', subject: 'b', message: 'b full', afterMs: 5000 }
  for (; time < 6000; time += 2000) {
    problems.set('witness_lost', [lost])
    problems.set('site_full', [full])
  }
  expect(problems.all.map(({ subject }) => subject)).toEqual(['a'])
  problems.set('site_full', [full])
  expect(problems.all.map(({ subject, since }) => [subject, since])).toEqual([
    ['b', EPOCH],
    ['a', EPOCH],
  ])
  for (const found of [[], [full], []]) {
    time += 2000
    problems.set('site_full', found)
  }
  expect(lines).toEqual(['warn: a lost', 'error: b full', 'info: resolved after 8 s: b full'])
})

test('a server with another configuration or other verdicts is reported as different; a silent server is not', () => {
  const own = readServerBody({ revision: 'r1', bareRevision: 'b1', digest: 'd1' })
  const differ = (body: object, isAlive = true): readonly string[] => {
    const peer = { kind: 'server', vantage: 'ord', name: 'ns2', isAlive, body: readServerBody(body) }
    return findDifferences(own, [peer as unknown as Peer]).map(({ message }) => message)
  }
  expect(differ({ revision: 'r1', digest: 'd1' })).toEqual([])
  expect(differ({ revision: 'r2', digest: 'd2' })).toEqual([expect.stringContaining('configuration r2, this one r1')])
  expect(differ({ revision: 'r1', digest: 'd2' })).toEqual([expect.stringContaining('answers differently')])
  expect(differ({ revision: 'r2', bareRevision: 'b1', digest: 'd1' })).toEqual([])
  expect(differ({ revision: 'r2', bareRevision: 'b2', digest: 'd1' })).toEqual([
    expect.stringContaining('configuration r2'),
  ])
  expect(differ({ revision: 'r2', digest: 'd2' }, false)).toEqual([])
})

test('a site is full when it is more than 5 % above its limit', () => {
  const use = (load: number) => ({ site: 'fra', load, limit: 100, unit: 'answers/s', excess: load - 100 }) as SiteUse
  expect(findFullSites([use(104)])).toEqual([])
  expect(findFullSites([use(110)])).toMatchObject([{ subject: 'fra', message: expect.stringContaining('110 of 100') }])
})
