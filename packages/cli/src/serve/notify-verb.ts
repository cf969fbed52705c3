import { MAIL_MS_MAX } from '@windrose/core'
import { CommandFailure, ExitCode, formatColumns, print, printJson, printNote } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { chooseTeam } from '../client/choose-team.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { NOTIFY_TEST } from '../verbs/start.ts'

/** `windrose notify test`: succeeds if a receiver has accepted the test, and none has failed. */
export async function testReceivers(input: InputOf<typeof NOTIFY_TEST>): Promise<ExitCode> {
  const { commands, heartbeats, hold, json, receiver } = input
  if (hold > HOLD_SECONDS_MAX)
    throw new CommandFailure(`--hold ${hold}: expected at most ${HOLD_SECONDS_MAX} seconds`, ExitCode.usage)
  if (heartbeats && (commands || hold > 0 || receiver !== undefined || input.team !== undefined))
    throw new CommandFailure(
      '--heartbeats tests only the heartbeats: leave out --receiver, --team, --commands and --hold',
      ExitCode.usage,
    )
  const client = clientOf(input)
  const team = heartbeats ? undefined : await chooseTeam(client, input)
  const fields = { commands, holdSeconds: hold, receiver }
  const options = { timeoutMs: hold * 1000 + SENDING_MS }
  const response =
    team === undefined
      ? client.call('POST /api/v1/notify/test', { ...fields, heartbeats }, options)
      : client.call('POST /api/v1/teams/{team}/notify/test', { team, ...fields }, options)
  const ofTeam = team === undefined ? '' : ` of team ${team}`
  const { server, receivers } = await response
  const accepted = receivers.filter(({ result }) => result === 'accepted')
  const ok = accepted.length > 0 && receivers.every(({ result }) => result !== 'failed')
  if (json) printJson({ ok, server, receivers })
  else if (receivers.length === 0 && heartbeats)
    print(`${server} has no heartbeats: add an entry with "format: heartbeat" to "notify", and reload`)
  else if (receivers.length === 0)
    print(`${server} has no receivers${ofTeam}: add "notify" to its windrose.yaml, and reload`)
  else {
    const rows = receivers.map(({ receiver, format, result, reason, reply }) => [
      receiver,
      format,
      {
        accepted: reply === undefined ? 'accepted' : `accepted: ${reply}`,
        failed: `failed: ${reason}`,
        skipped: 'skipped: run it with --commands',
      }[result],
    ])
    print(formatColumns(['RECEIVER', 'FORMAT', 'RESULT'], rows))
    print(`${server}: ${accepted.length} of ${receivers.length} accepted the test`)
    if (hold === 0 && accepted.some(({ format }) => format === 'alertmanager' || format === 'pagerduty'))
      printNote('note: the alert was resolved at once; to let it reach a phone, add --hold 60')
  }
  return ok ? ExitCode.done : ExitCode.refused
}

const HOLD_SECONDS_MAX = 300
/** The message and its end may each wait for a disk, and then for a mail server. */
const SENDING_MS = 2 * MAIL_MS_MAX + 25_000
