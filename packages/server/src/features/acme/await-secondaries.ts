import { setTimeout as sleep } from 'node:timers/promises'
import { type Name, nameKey, Rtype } from '@windrose/dns'
import { askServer } from '@windrose/dns-client'
import { challengeKey, type Served } from '@windrose/snapshot'

/**
 * Waits until the secondaries that get a NOTIFY answer with a challenge, since an authority may ask any name server. Undefined if
 * the zone has no secondaries.
 */
export async function awaitSecondaries(
  served: Served,
  { owner, value }: { readonly owner: Name; readonly value: string },
  maxMs: number,
): Promise<{ have: string[]; missing: string[] } | undefined> {
  const copy = served.current.compiled.copies.find(({ used }) => used.has(challengeKey(nameKey(owner))))
  if (copy === undefined) return undefined
  const end = performance.now() + maxMs
  const reached = { have: [] as string[], missing: [] as string[] }
  await Promise.all(
    copy.notify.map(async ({ address, port }) => {
      let hasIt = false
      while (!hasIt && performance.now() + POLL_MS < end) {
        await sleep(POLL_MS)
        const timeoutMs = Math.max(1, Math.min(ANSWER_MS, end - performance.now()))
        const response = await askServer({ address, port, qname: owner, qtype: Rtype.TXT, timeoutMs }).catch(
          () => undefined,
        )
        hasIt = response?.answers.some(({ rdata }) => Buffer.from(rdata).includes(value)) === true
      }
      reached[hasIt ? 'have' : 'missing'].push(`${address} port ${port}`)
    }),
  )
  return reached
}

const POLL_MS = 250
const ANSWER_MS = 1000
