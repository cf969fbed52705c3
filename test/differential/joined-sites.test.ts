import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Draft } from '../../packages/importers/src/draft.ts'
import { finishDraft } from '../../packages/importers/src/finish-draft.ts'
import { joinSites } from '../../packages/importers/src/join-sites.ts'
import { readRoute53 } from '../../packages/importers/src/route53/read-route53.ts'
import { seededRandom } from '../support/mutations.ts'
import { ImportedAnswers, type Shares } from './imported-answers.ts'
import { randomSets } from './random-route53.ts'
import type { RecordSet } from './route53-rules.ts'

/** WINDROSE_IMPORT_RUNS sets another number. */
const SEEDS = Array.from({ length: Number(process.env['WINDROSE_IMPORT_RUNS'] ?? 3) }, (_, i) => i + 1)
const CLIENTS = ['53.1.2.0/24', '81.2.69.0/24', '171.64.0.0/24', '133.11.0.0/24', '10.0.0.0/24']

test.each(SEEDS)(
  'joining the sites of 40 random names with shared addresses changes no answer (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const sets = randomSets(random, 40).map((set) => withFewAddresses(set, random))
    const folder = mkdtempSync(join(tmpdir(), 'windrose-joined-'))
    const records = join(folder, 'sets')
    const healthChecks = join(folder, 'checks')
    const ids = new Set(sets.flatMap(({ HealthCheckId }) => HealthCheckId ?? []))
    const checks = [...ids].map((Id) => ({ Id, HealthCheckConfig: { Type: 'TCP', Port: 443, IPAddress: Id.slice(1) } }))
    writeFileSync(records, JSON.stringify({ ResourceRecordSets: sets }))
    writeFileSync(healthChecks, JSON.stringify({ HealthChecks: checks }))
    const drafts = [new Draft(), new Draft()]
    for (const draft of drafts) readRoute53(draft, records, { healthChecks })
    rmSync(folder, { recursive: true })
    joinSites(drafts[1])
    const [apart, joined] = await Promise.all(drafts.map((draft) => finishDraft(draft, 'Route 53')))
    expect(joined.files[0].text).not.toBe(apart.files[0].text)
    // Only a join can leave a pool with the addresses of other sites.
    expect(joined.findings.filter(({ message }) => !message.includes('has addresses of'))).toEqual(apart.findings)

    for (const share of [0, 0.3, 0.7, 1]) {
      const down = new Set([...ids].filter(() => random() < share).map((id) => id.slice(1)))
      const listAnswers = async (result: typeof apart): Promise<string[]> => {
        const answers = await ImportedAnswers.of(result, (address) => down.has(address))
        const questions = [...new Set(sets.map(({ Name }) => Name.slice(0, -1)))].flatMap((name) =>
          CLIENTS.flatMap((client) => (['A', 'AAAA'] as const).map((type) => ({ name, type, client }))),
        )
        return questions.map((asked) => `${Object.values(asked).join(' ')}: ${formatShares(answers.ask(asked))}`)
      }
      expect(await listAnswers(joined)).toEqual(await listAnswers(apart))
    }
  },
)

/** The same set with addresses from a dozen of each family, so that names share them. */
function withFewAddresses(set: RecordSet, random: () => number): RecordSet {
  if (set.ResourceRecords === undefined) return set
  const first = 1 + Math.floor(random() * 12)
  const ResourceRecords = set.ResourceRecords.map((_, i) => ({
    Value: set.Type === 'A' ? `198.18.${i}.${first}` : `2001:db8:${i + 1}::${first}`,
  }))
  return { ...set, ResourceRecords, ...(set.HealthCheckId && { HealthCheckId: `h${ResourceRecords[0].Value}` }) }
}

function formatShares(shares: Shares): string {
  return [...shares]
    .map(([answer, share]) => `${answer} (${share.toFixed(3)})`)
    .sort()
    .join(' or ')
}
