import { print, printJson } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { TRANSFER_MS } from '../client/waits.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { ZONE_RETRANSFER } from '../verbs/manage.ts'

/** `windrose zone retransfer`: returns when the new copy is served. */
export async function retransfer(input: InputOf<typeof ZONE_RETRANSFER>): Promise<void> {
  const client = clientOf(input)
  const { zone, json } = input
  const body = await client.call('POST /api/v1/zones/{zone}/retransfer', { zone }, { timeoutMs: TRANSFER_MS })
  if (json) printJson(body)
  else print(`${body.zone} transferred from ${body.primary}: serial ${body.serial} is served`)
}
