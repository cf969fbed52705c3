import { type ImportFinding, importFrom, isLoss } from '@windrose/importers'
import { startGdnsd } from '../support/gdnsd.ts'
import { seededRandom } from '../support/mutations.ts'
import { UdpClient } from '../support/udp-client.ts'
import { ImportedAnswers } from './imported-answers.ts'
import { NETWORKS, randomGdnsd } from './random-gdnsd.ts'

/** WINDROSE_IMPORT_RUNS sets another number. */
const SEEDS = Array.from({ length: Number(process.env['WINDROSE_IMPORT_RUNS'] ?? 2) }, (_, i) => i + 1)
/** Answers may be random, so each question is asked this often. */
const REPEATED = 3

test.each(SEEDS)(
  'answers as gdnsd does for 60 random resources, or a finding names the resource (seed %i)',
  async (seed) => {
    const isAllUp = seed % 2 === 0
    const isDown = (address: string): boolean => !isAllUp && /^198\.18\..*[369]$/.test(address)
    const { files, names } = randomGdnsd(seed, 60, isDown)
    const gdnsd = await startGdnsd(files, 'ns1.example.com')
    const client = new UdpClient('127.0.0.1', gdnsd.port)
    try {
      const result = await importFrom('gdnsd', gdnsd.folder)
      const ours = await ImportedAnswers.of(result, isDown)
      const explained = explainedBy(result.findings.filter(isLoss), files['config'] as string)
      const random = seededRandom(seed)
      // gdnsd takes a site as down in both families if one is down; windrose judges each family by its own endpoints.
      const oneOfTypes = (): 'A' | 'AAAA' => (isAllUp && random() < 0.5 ? 'AAAA' : 'A')
      const octet = (): number => 1 + Math.floor(random() * 220)
      const subnets = [
        ...Array.from({ length: 20 }, () => `${octet()}.${octet()}.7.0/24`).filter(isPublic),
        ...NETWORKS,
      ]
      const questions = names
        .filter((name) => !explained.has(name))
        .flatMap((name) => subnets.map((subnet) => ({ name: `${name}.example.com`, subnet, type: oneOfTypes() })))
      const theirs = await client.askAll(
        questions.flatMap((question) => Array(REPEATED).fill(question)),
        64,
      )
      const wrong = questions.flatMap(({ name, subnet, type }, i) => {
        const expected = [...ours.ask({ name, type, client: subnet }).keys()]
        const given = theirs.slice(i * REPEATED, (i + 1) * REPEATED).map((answer) => answer!.addresses)
        const different = given.find((addresses) => !isAsExpected(addresses, expected, isDown))
        return different === undefined ? [] : [`${name} ${type} ${subnet}: ${different}, not ${expected.join(' or ')}`]
      })
      expect(wrong).toEqual([])
      expect(explained.size).toBeLessThan(names.length / 2)
    } finally {
      client.close()
      await gdnsd.stop()
    }
  },
)

/** With too few endpoints up, gdnsd also answers with dead ones; windrose never does so while any is up. */
function isAsExpected(addresses: string, expected: readonly string[], isDown: (address: string) => boolean): boolean {
  if (addresses === '') return expected.length === 0
  const hasDead = (answer: string): boolean => answer.split(' ').some(isDown)
  return expected.includes(addresses) || (hasDead(addresses) && !expected.some(hasDead))
}

/** Special-purpose clients that no configured network contains are located by their resolver. */
function isPublic(subnet: string): boolean {
  return !/^(10|100|127|169|172|192|198|203)\./.test(subnet)
}

/** The resources in findings, and those that answer with them. */
function explainedBy(findings: readonly ImportFinding[], config: string): Set<string> {
  const explained = new Set(findings.map(({ message }) => /^\w+/.exec(message)![0]))
  for (const name of explained) {
    for (const [, other] of config.matchAll(new RegExp(`^(\\w+) => .*!${name}\\b`, 'gm'))) explained.add(other!)
  }
  return explained
}
