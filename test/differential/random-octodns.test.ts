import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Database, locate, openDatabase } from '@windrose/geo'
import { importFrom } from '@windrose/importers'
import { readPrefix } from '@windrose/ip'
import { seededRandom } from '../support/mutations.ts'
import { composeClientsDatabase } from './clients-database.ts'
import { ImportedAnswers, type Shares } from './imported-answers.ts'

interface Value {
  readonly value: string
  readonly weight: number
  readonly status?: 'up' | 'down'
}

interface Dynamic {
  readonly pools: Readonly<Record<string, { readonly fallback?: string; readonly values: readonly Value[] }>>
  /** The smallest areas first, as octoDNS requires. */
  readonly rules: readonly { readonly geos?: readonly string[]; readonly pool: string }[]
}

const POOLS = ['eu', 'us', 'asia'] as const
const GEOS = ['NA-US-CA', 'EU-DE', 'NA-US', 'EU', 'AS'] as const

test('answers as octoDNS promises for 100 random dynamic records', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-octodns-'))
  try {
    const random = seededRandom(1)
    const records = Array.from({ length: 100 }, (_, i) => randomRecord(random, i))
    const zone = join(folder, 'example.com.yaml')
    const clients = join(folder, 'clients.mmdb')
    const all = records.map((dynamic, i) => [`r${i}`, { type: 'A', ttl: 60, value: last(i), dynamic }])
    writeFileSync(zone, JSON.stringify(Object.fromEntries(all)))
    writeFileSync(clients, composeClientsDatabase(random, ['all clients in a /24 or /56 have the same location']))
    const database = openDatabase(clients) as Database
    const result = await importFrom('octodns', zone, { databases: [clients] })
    // The random pools share addresses, and the import names those that it must leave at one site.
    const findings = result.findings.filter(({ message }) => !message.includes('has addresses of'))
    expect(findings.map(({ kind }) => kind)).toEqual(['to do'])
    const ours = await ImportedAnswers.of(result, isDown)
    const wrong = records.flatMap((dynamic, i) =>
      [5, 20, 40, 60, 80, 110, 130, 160, 210].flatMap((first) => {
        const client = `${first}.${Math.floor(random() * 256)}.7.0/24`
        const place = locate([database], readPrefix(client)!.prefix.address)[0]?.place
        const areas = [place?.continent, place?.country, place?.subdivision].map((_, at, codes) =>
          codes.slice(0, at + 1).join('-'),
        )
        const expected = expectedOf(dynamic, areas, i)
        const given = ours.ask({ name: `r${i}.example.com`, type: 'A', client })
        const isSame = [...given.keys(), ...expected.keys()].every(
          (answer) => Math.abs((given.get(answer) ?? 0) - (expected.get(answer) ?? 0)) < 0.001,
        )
        return isSame ? [] : [`r${i} ${areas[2]}: ${[...given]}, not ${[...expected]}: ${JSON.stringify(dynamic)}`]
      }),
    )
    expect(wrong).toEqual([])
    expect(ours.warnings).toEqual([])
  } finally {
    rmSync(folder, { recursive: true })
  }
})

function isDown(address: string): boolean {
  return /[369]$/.test(address)
}

/** The value of the record itself, which is used if all pools are down. Half of the records have it in their first pool, too. */
function last(record: number): string {
  return record % 2 === 0 ? `198.19.${record}.1` : `198.18.${record}.0`
}

function randomRecord(random: () => number, record: number): Dynamic {
  const below = (limit: number): number => Math.floor(random() * limit)
  const oneOf = <T>(items: readonly T[]): T => items[below(items.length)]!
  let next = 0
  const values = (): Value[] =>
    Array.from({ length: 1 + below(3) }, () => {
      const status = random() < 0.1 ? { status: 'up' as const } : {}
      return { value: `198.18.${record}.${next++}`, weight: 1 + below(9), ...status }
    })
  const pools = POOLS.map((name, i) => [
    name,
    { ...(i > 0 && random() < 0.7 ? { fallback: POOLS[below(i)]! } : {}), values: values() },
  ])
  const rules = GEOS.filter(() => random() < 0.5).map((geo) => ({ geos: [geo], pool: oneOf(POOLS) }))
  return { pools: Object.fromEntries(pools), rules: [...rules, { pool: oneOf(POOLS) }] }
}

/** Applies the first matching rule, then the first pool of its chain with anything up, and selects one value by weight. */
function expectedOf({ pools, rules }: Dynamic, areas: readonly string[], record: number): Shares {
  const rule = rules.find(({ geos }) => geos === undefined || geos.some((geo) => areas.includes(geo)))!
  for (let name: string | undefined = rule.pool; name !== undefined; name = pools[name]!.fallback) {
    const up = pools[name]!.values.filter(({ value, status }) => status === 'up' || !isDown(value))
    const sum = up.reduce((total, { weight }) => total + weight, 0)
    if (up.length > 0) return new Map(up.map(({ value, weight }) => [value, weight / sum]))
  }
  return new Map([[last(record), 1]])
}
