import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Database, locate, openDatabase } from '@windrose/geo'
import { type ImportFinding, importFrom, isLoss } from '@windrose/importers'
import { readPrefix } from '@windrose/ip'
import { seededRandom } from '../support/mutations.ts'
import { composeClientsDatabase } from './clients-database.ts'
import { ImportedAnswers, type Shares } from './imported-answers.ts'
import { randomSets } from './random-route53.ts'
import { type RecordSet, Route53Rules } from './route53-rules.ts'

/** WINDROSE_IMPORT_RUNS sets another number. */
const SEEDS = Array.from({ length: Number(process.env['WINDROSE_IMPORT_RUNS'] ?? 2) }, (_, i) => i + 1)

test.each(SEEDS)(
  'answers as Route 53 does for 60 random names, or a finding names the record (seed %i)',
  async (seed) => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-route53-'))
    try {
      const random = seededRandom(seed)
      const sets = randomSets(random, 60)
      const [records, healthChecks, clients] = ['sets', 'checks', 'clients.mmdb'].map((name) => join(folder, name)) as [
        string,
        string,
        string,
      ]
      writeFileSync(records, JSON.stringify({ ResourceRecordSets: sets }))
      writeFileSync(healthChecks, JSON.stringify({ HealthChecks: sets.flatMap(checkOf) }))
      writeFileSync(clients, composeClientsDatabase(random, ['all clients in a /24 or /56 have the same location']))
      const database = openDatabase(clients) as Database
      const result = await importFrom('route53', records, { healthChecks, databases: [clients] })
      const ours = await ImportedAnswers.of(result, isDown)
      const theirs = new Route53Rules(sets, database, (id) => isDown(id.slice(1)))
      const explained = explainedBy(result.findings.filter(isLoss), sets)
      const wrong = sets.flatMap(({ Name, Type }) => {
        const client = placedClient(random, database)
        const given = ours.ask({ name: Name.slice(0, -1), type: Type, client })
        const expected = theirs.answer(Name, Type, client)
        if (explained.has(Name) || isSame(given, expected)) return []
        return [`${Name} ${Type} ${client}: ${format(given)}, not ${format(expected)}`]
      })
      expect(wrong).toEqual([])
      expect(ours.warnings).toEqual([])
      expect(explained.size).toBeLessThan(30)
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
)

function isDown(address: string): boolean {
  return /[36]$/.test(address)
}

function checkOf({ HealthCheckId: Id, ResourceRecords = [] }: RecordSet): object[] {
  const config = { Type: 'TCP', Port: 443, IPAddress: ResourceRecords[0]?.Value }
  return Id === undefined ? [] : [{ Id, HealthCheckConfig: config }]
}

/** The documentation of Route 53 does not say what happens to clients with an unknown location. */
function placedClient(random: () => number, database: Database): string {
  const octet = (): number => 1 + Math.floor(random() * 220)
  for (;;) {
    const client = `${octet()}.${octet()}.7.0/24`
    const place = locate([database], readPrefix(client)!.prefix.address)[0]?.place
    if (place?.coordinates !== undefined && !/^(10|100|127|169|172|192|198|203)\./.test(client)) return client
  }
}

/**
 * If everything is down, Route 53 answers with dead endpoints; it also does so if an alias is up only for other clients. windrose
 * never does so while anything is up.
 */
function isSame(given: Shares, expected: Shares): boolean {
  const hasDead = (shares: Shares): boolean => [...shares.keys()].some((answer) => answer.split(' ').every(isDown))
  if (hasDead(expected)) return true
  const answers = [...given.keys(), ...expected.keys()]
  return answers.every((answer) => Math.abs((given.get(answer) ?? 0) - (expected.get(answer) ?? 0)) < 0.001)
}

function format(shares: Shares): string {
  return [...shares].map(([answer, share]) => `${answer} (${share.toFixed(3)})`).join(' or ') || 'nothing'
}

/** The names in findings, and those that are aliases of them. */
function explainedBy(findings: readonly ImportFinding[], sets: readonly RecordSet[]): Set<string> {
  const explained = new Set(findings.map(({ message }) => `${/^[\w.]+/.exec(message)![0]}.`))
  for (const name of explained) for (const set of sets) if (set.AliasTarget?.DNSName === name) explained.add(set.Name)
  return explained
}
