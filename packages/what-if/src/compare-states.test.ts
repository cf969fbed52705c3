import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { SimulationBody } from '@windrose/api'
import { composeMmdb } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { Geographies } from '@windrose/snapshot'
import { createSiteShares, WHOLE_SHARE } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import { CLOCK } from './clock.ts'
import { type PresentState, presentFromFile } from './compare-states.ts'
import { runSimulation } from './simulate/run-simulation.ts'

const CONFIG = `
listen: 127.0.0.1:5300
state_dir: state
sites:
  fra: { at: [50.11, 8.68], capacity: 100 }
  iad: { at: [38.95, -77.45], capacity: 1000 }
geo: { databases: [places.mmdb] }
services:
  web: { policy: nearest, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }
`

let folder: string
let present: PresentState
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-states-'))
  const entries = [{ prefix: readPrefix('80.0.0.0/8')!.prefix, record: { country_code: 'DE' } }]
  const octets = composeMmdb({ databaseType: 'made', buildEpoch: 1, ipVersion: 6, recordSize: 24, entries })
  writeFileSync(join(folder, 'places.mmdb'), octets)
  writeFileSync(join(folder, 'windrose.yaml'), CONFIG)
  const read = await presentFromFile(join(folder, 'windrose.yaml'), new Geographies(realMachine), 0)
  if ('refusal' in read) throw new Error(read.refusal)
  const shares = createSiteShares(2)
  shares.keeps[0] = WHOLE_SHARE / 4
  present = { ...read, shares }
})
afterAll(() => rmSync(folder, { recursive: true }))

async function simulate(kill: readonly string[]): Promise<SimulationBody> {
  const body = await runSimulation(present, { type: 'A', kill, drain: [], set: [] }, CLOCK)
  if (!('services' in body)) throw new Error(JSON.stringify(body))
  return body
}

const share = (body: SimulationBody, when: 'before' | 'after', site: string): number =>
  body.services[0]!.ipv4[when].find((part) => part.site === site)?.share ?? 0

test('clients that a full site sends away are counted at the other site, before and after', async () => {
  const body = await simulate([])
  expect(share(body, 'before', 'iad')).toBeCloseTo(0.75, 2)
  expect(share(body, 'after', 'iad')).toBe(share(body, 'before', 'iad'))
})

test('a full site gets its clients back when the other site is lost, and loses all when it is lost itself', async () => {
  const taker = await simulate(['iad'])
  expect(share(taker, 'after', 'fra')).toBe(1)
  expect(taker.services[0]!.ipv4.moves).toEqual([{ from: 'iad', to: 'fra', share: share(taker, 'before', 'iad') }])
  expect(share(await simulate(['fra']), 'after', 'iad')).toBe(1)
})
