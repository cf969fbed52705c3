import { hash } from 'node:crypto'
import type { NotifyTarget } from '@windrose/config'
import type { FoundNote } from '@windrose/fleet'
import { formatList, printableText } from '@windrose/text'
import * as z from 'zod'
import { receiverFormatName } from '../formats/formats.ts'

/** The scope and format of a receiver. Its address is left out: it may be a secret, and each site may have its own. */
export interface ReceiverOutline {
  /** It also covers what `text` is too short for. */
  readonly id: string
  readonly text: string
  readonly team?: string
}

const TEXT_LENGTH = 120
const OUTLINES_MAX = 1000
const OUTLINE = z.object({
  id: z.string(),
  text: z.string().transform((text) => printableText(text, TEXT_LENGTH)),
  team: z.string().exactOptional(),
})
const OUTLINES = z.array(OUTLINE).max(OUTLINES_MAX)

/** Returns the outline of its receivers that a server publishes, so that servers can compare them. */
export function outlineReceivers(targets: readonly NotifyTarget[]): readonly ReceiverOutline[] {
  return targets.slice(0, OUTLINES_MAX).map((target) => {
    const { team, services = ['all services'] } = target
    const owner = team === undefined ? '' : ` of team ${team}`
    const text = `${receiverFormatName(target)} receiver for ${[...new Set(services)].sort().join(', ')}${owner}`
    const id = hash('sha256', text, 'hex').slice(0, 16)
    return { id, text: printableText(text, TEXT_LENGTH), ...(team !== undefined && { team }) }
  })
}

/** Reads the receivers that another server has published. Undefined if they are malformed, or if the server publishes none. */
export function readOutlines(published: unknown): readonly ReceiverOutline[] | undefined {
  return OUTLINES.safeParse(published).data
}

/** Makes a note of each receiver that some servers lack: it gets no pages once the other servers are lost. */
export function compareReceivers(
  servers: readonly { readonly id: string; readonly outlines: readonly ReceiverOutline[] | undefined }[],
): readonly FoundNote[] {
  const known = servers.flatMap(({ id, outlines }) =>
    outlines === undefined ? [] : { id, has: new Set(outlines.map((outline) => outline.id)) },
  )
  const all = new Map(servers.flatMap(({ outlines = [] }) => outlines).map((outline) => [outline.id, outline]))
  return [...all.values()].flatMap(({ id, text, team }) => {
    const lacking = known.flatMap((server) => (server.has.has(id) ? [] : server.id))
    if (lacking.length === 0) return []
    const message = `the ${text} is missing on ${formatList(lacking.sort(), 5)}: add it to "notify" there`
    return { subject: id, about: { machine: lacking[0]!, team }, message }
  })
}
