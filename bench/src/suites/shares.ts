import { execFileSync } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { join } from 'node:path'
import { composeMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { numberedLabel } from '../load/query-set.ts'
import type { RunningPeer } from '../peers/peer.ts'
import { COMMAND } from '../peers/windrose.ts'
import { POOL_POLICIES, weightOf, windroseWithPool } from '../peers/windrose-pool.ts'
import type { Goal } from '../report/section.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'

const ENDPOINTS = 1000
const QUERIES = 500_000
/** Chance takes about one of 2,000 counts further than this many standard deviations. */
const CHANCE = 3.5

/** Counts how often each endpoint of a large pool is the first address, and compares that with its weight. */
export const shares: Suite = (bench) =>
  withPeers(bench, [{ peer: windroseWithPool(ENDPOINTS), world: WORLD }], async ([server]) => {
    const weights = Array.from({ length: ENDPOINTS }, (_, i) => weightOf(i))
    const sum = weights.reduce((total, weight) => total + weight, 0)
    const worst = (found: ArrayLike<number>, total: number, deviations: number): number =>
      weights.reduce((most, weight, i) => {
        const due = (total * weight) / sum
        return Math.max(most, (100 * (Math.abs(found[i]! - due) - deviations * Math.sqrt(due))) / due)
      }, 0)
    const rows: string[][] = []
    const goals: Goal[] = []
    for (const { title, owner } of POOL_POLICIES) {
      bench.say(`shares: ${title}`)
      const name = `${numberedLabel(owner, 0)}.${ZONE}.`
      const counts = await countFirsts(server!, name)
      const value = worst(counts, QUERIES, CHANCE)
      const answered = counts.filter((count) => count > 0).length.toLocaleString('en')
      rows.push([title, answered, value.toFixed(1), worst(explainFirsts(server!, name), 1, 0).toFixed(1)])
      goals.push({ what: `distance of a share from its weight, beyond chance, ${title}`, value, max: 10, unit: '%' })
    }
    return {
      title: 'Shares',
      text: `One pool of 1,000 endpoints with the weights 1 to 10, and ${QUERIES.toLocaleString('en')} queries, each from another /24. An answer counts for
its first address. \`beyond chance\` is the largest distance of a count from its due, less ${CHANCE} standard deviations, as a part of the due.
\`in explain\` is the largest distance in the decision itself, with nothing taken off: what endless queries would show.`,
      columns: ['policy', 'endpoints answered', 'beyond chance, %', 'in explain, %'],
      rows,
      goals,
    }
  })

/** By endpoint: the answers in which it is first. */
function countFirsts({ target }: RunningPeer, name: string): Promise<Uint32Array> {
  const qname = readName(name)
  if ('problem' in qname) throw new Error(qname.problem)
  const client = { address: Uint8Array.of(11, 0, 0, 0), length: 24 }
  const query = Buffer.from(composeMessage(queryMessage({ qname, qtype: Rtype.A, id: 1, client })))
  // After the header and the question, 14 octets into the first record.
  const endpointAt = 12 + qname.length + 4 + 14
  const counts = new Uint32Array(ENDPOINTS)
  const socket = createSocket('udp4')
  let sent = 0
  let answered = 0
  const send = (): void => {
    const next = Buffer.from(query)
    // The query ends with the three octets of the subnet.
    next.writeUIntBE((11 << 16) + sent++, next.length - 3, 3)
    socket.send(next)
  }
  return new Promise<Uint32Array>((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${name}: ${answered} of ${QUERIES} answers`)), TIMEOUT_MS)
    socket.on('error', reject)
    socket.on('message', (answer) => {
      counts[answer.readUInt16BE(endpointAt)]!++
      if (sent < QUERIES) send()
      if (++answered < QUERIES) return
      clearTimeout(timer)
      resolve(counts)
    })
    socket.connect(target.port, target.address, () => {
      while (sent < WINDOW) send()
    })
  }).finally(() => socket.close())
}

/** Few enough that no socket buffer overflows. */
const WINDOW = 32
const TIMEOUT_MS = 180_000

interface Explained {
  readonly names: readonly { readonly decision: { readonly variants: { share: number; endpoints: string[] }[] } }[]
}

/** By endpoint: the share of answers in which `explain` has it first. */
function explainFirsts({ folder }: RunningPeer, name: string): Float64Array {
  const args = [COMMAND, 'explain', name, '--current', join(folder, 'windrose.yaml'), '--json']
  const { names } = JSON.parse(
    execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 26 }),
  ) as Explained
  const found = new Float64Array(ENDPOINTS)
  for (const { share, endpoints } of names[0]!.decision.variants) {
    const [high, low] = endpoints[0]!.split('.').slice(-2).map(Number)
    found[high! * 256 + low!]! += share
  }
  return found
}
