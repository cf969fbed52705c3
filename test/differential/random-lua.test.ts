import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Database, locate, openDatabase } from '@windrose/geo'
import { importFrom, isLoss } from '@windrose/importers'
import { readPrefix } from '@windrose/ip'
import { seededRandom } from '../support/mutations.ts'
import { composeClientsDatabase } from './clients-database.ts'
import { ImportedAnswers } from './imported-answers.ts'
import { randomLua } from './random-lua.ts'

/** WINDROSE_IMPORT_RUNS sets another number. */
const SEEDS = Array.from({ length: Number(process.env['WINDROSE_IMPORT_RUNS'] ?? 2) }, (_, i) => i + 1)

test.each(SEEDS)(
  'answers as PowerDNS does for 100 random LUA records, or a finding names the record (seed %i)',
  async (seed) => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-lua-'))
    try {
      const random = seededRandom(seed)
      const records = Array.from({ length: 100 }, () => randomLua(random))
      const zone = join(folder, 'example.com')
      const clients = join(folder, 'clients.mmdb')
      const lines = records.map(({ lua }, i) => `r${i} LUA A "${lua}"\n`).join('')
      writeFileSync(zone, `$TTL 60\n@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n${lines}`)
      writeFileSync(clients, composeClientsDatabase(random, ['all clients in a /24 or /56 have the same location']))
      const database = openDatabase(clients) as Database
      const result = await importFrom('powerdns', zone, { databases: [clients] })
      const ours = await ImportedAnswers.of(result, () => false)
      const explained = new Set(result.findings.filter(isLoss).map(({ position }) => position.line - 6))
      const wrong = records.flatMap((record, i) => {
        if (explained.has(i)) return []
        return [1, 20, 40, 60, 80, 110, 160, 210, 10].flatMap((first) => {
          const address = `${first}.${Math.floor(random() * 256)}.7.0`
          // windrose never looks up private addresses in a database.
          const place = first === 10 ? undefined : locate([database], readPrefix(address)!.prefix.address)[0]?.place
          const { country = '', continent = '' } = place ?? {}
          const expected = record.of({ address, country, continent })
          const given = ours.ask({ name: `r${i}.example.com`, type: 'A', client: `${address}/24` })
          const isSame = [...given.keys(), ...expected.keys()].every(
            (answer) => Math.abs((given.get(answer) ?? 0) - (expected.get(answer) ?? 0)) < 0.001,
          )
          return isSame
            ? []
            : [`${record.lua} for ${country}, ${address}: ${[...given.keys()]}, not ${[...expected.keys()]}`]
        })
      })
      expect(wrong).toEqual([])
      expect(ours.warnings).toEqual([])
      expect(explained.size).toBeLessThan(40)
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
)
