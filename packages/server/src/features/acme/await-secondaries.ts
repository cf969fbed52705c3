import { type Name, nameKey, Rtype } from '@windrose/dns'
import { challengeKey } from '@windrose/snapshot'
import type { Server } from '../../core/server.ts'

/**
 * Waits until the secondaries that get a NOTIFY answer with a challenge, since an authority may ask any name server. Undefined if
 * the zone has no secondaries.
 */
export async function awaitSecondaries(
  { host, served }: Server,
  { owner, value }: { readonly owner: Name; readonly value: string },
  maxMs: number,
  signal?: AbortSignal,
): Promise<{ have: string[]; missing: string[] } | undefined> {
  const copy = served.current.compiled.copies.find(({ used }) => used.has(challengeKey(nameKey(owner))))
  if (copy === undefined) return undefined
  const { clock, dns } = host
  const end = clock.monotonicMs() + maxMs
  const reached = { have: [] as string[], missing: [] as string[] }
  await Promise.all(
    copy.notify.map(async ({ address, port }) => {
      let hasIt = false
      while (!hasIt && !signal?.aborted && clock.monotonicMs() + POLL_MS < end) {
        await clock.sleep(POLL_MS)
        const timeoutMs = Math.max(1, Math.min(ANSWER_MS, end - clock.monotonicMs()))
        const response = await dns
          .ask({ address, port, qname: owner, qtype: Rtype.TXT, timeoutMs, signal })
          .catch(() => undefined)
        hasIt = response?.answers.some(({ rdata }) => Buffer.from(rdata).includes(value)) === true
      }
      reached[hasIt ? 'have' : 'missing'].push(`${address} port ${port}`)
    }),
  )
  return reached
}

const POLL_MS = 250
const ANSWER_MS = 1000
