import { presentChallenge } from '../acme/acme-verbs.ts'
import type { ControlClient } from '../client/control-client.ts'
import { repeat } from '../geo/repeat.ts'
import { setOverride } from '../overrides/override-verbs.ts'
import { showHistory } from '../status/show-history.ts'

const unreachable = {} as ControlClient
const drain = { target: 'fra', action: 'drain', reason: 'x' } as const
const manner = { wait: false, dryRun: false, json: false }

test.each([
  ['drain', '--for', (text: string) => setOverride(unreachable, { ...drain, for: text }, manner)],
  ['acme present', '--for', (text: string) => presentChallenge(unreachable, { name: 'a', value: 'b', for: text })],
  ['history', '--since', (text: string) => showHistory(unreachable, { since: text })],
  ['geo update', '--every', (text: string) => repeat(text, async () => undefined)],
])('%s asks for the missing unit of %s, and refuses what is not a duration', async (_, option, run) => {
  await expect(run('20')).rejects.toThrow(`${option} 20: add a unit, such as 20m`)
  await expect(run('soon')).rejects.toThrow(`${option} soon: expected a duration such as 30m, 2h or 1d`)
})
