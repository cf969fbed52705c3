import type { RetransferBody } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { print, printJson } from '../output.ts'

/** `windrose zone retransfer`: returns when the new copy is served. */
export async function retransfer(client: ControlClient, zone: string, json: boolean): Promise<void> {
  const body = await client.send<RetransferBody>(
    'POST',
    `/api/v1/zones/${encodeURIComponent(zone)}/retransfer`,
    undefined,
    TRANSFER_MS,
  )
  if (json) printJson(body)
  else print(`${body.zone} transferred from ${body.primary}: serial ${body.serial} is served`)
}

/** A transfer may take ten minutes, and compiling three. */
const TRANSFER_MS = 800_000
