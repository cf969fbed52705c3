import { statusHeadline } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { paint, print } from '../output.ts'
import { printTime } from '../print-time.ts'
import { pause } from '../surroundings.ts'

/**
 * `windrose status --follow`: prints a line when the heading of the dashboard changes, until it is stopped. If the server does not
 * answer, the line says so.
 */
export async function followStatus(client: ControlClient): Promise<never> {
  for (let last = ''; ; await pause(POLL_MS)) {
    const { isHurt, heading, lead } = await client
      .call('GET /api/v1/status', { endpoints: 'off' })
      .then(statusHeadline, unknown)
    if (heading !== last)
      print(`${printTime(new Date().toISOString())}  ${paint(isHurt ? 'red' : 'green', heading)} ${lead}`)
    last = heading
  }
}

function unknown({ message }: Error): ReturnType<typeof statusHeadline> {
  return { isHurt: true, heading: 'Status unknown.', lead: message }
}

const POLL_MS = 1000
