import type { OverridesBody, OverridesClearedBody } from '@windrose/api'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { userName } from '../client/user-name.ts'
import { CommandFailure } from '../exit-code.ts'
import { printJson, say } from '../output.ts'
import { printTime } from '../print-time.ts'
import type { UNDRAIN } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { printCleared } from './override-verbs.ts'

type Override = OverridesBody['overrides'][number]

/**
 * `windrose undrain TARGET`: ends the active drains of exactly this target. It clears them by id, because clearing by target would
 * also lift a forced `down` and cancel planned maintenance.
 */
export async function undrain(input: InputOf<typeof UNDRAIN>): Promise<void> {
  const client = clientOf(input)
  const { overrides, planned } = await client.call('GET /api/v1/overrides')
  const active = overrides.filter(({ action }) => action === 'drain')
  const target = await findTarget(client, input.target, active)
  const drains = active.filter((one) => one.target === target)
  const notes = planned
    .filter((one) => one.action === 'drain' && one.target === target)
    .map(
      ({ id, startsAt }) =>
        `a drain is planned for ${printTime(startsAt)}; cancel it with: windrose override clear ${id}`,
    )
  if (drains.length === 0) {
    const others = [...new Set(active.map((one) => one.target))].join(', ')
    const parts = [`no active drain of ${target}`, ...(others === '' ? [] : [`drained now: ${others}`]), ...notes]
    throw new CommandFailure(parts.join('; '))
  }
  const effects: OverridesClearedBody[] = []
  for (const { id } of drains) {
    effects.push(await client.call('DELETE /api/v1/overrides/{target}', { target: id, by: userName() }))
  }
  // Earlier answers warn of the drains that were cleared after them.
  const last = effects.at(-1)!
  const effect = { ...last, cleared: effects.flatMap(({ cleared }) => cleared), warnings: [...last.warnings, ...notes] }
  for (const warning of effect.warnings) say(`warning: ${warning}`)
  if (input.json) printJson(effect)
  else printCleared(effect)
}

/** The target as the server writes it. A drain may outlive its target in the configuration, so the drains are searched first. */
async function findTarget(client: ControlClient, text: string, drains: readonly Override[]): Promise<string> {
  const found = [text, `site:${text}`, `service:${text}`].filter((name) => drains.some(({ target }) => target === name))
  if (found.length > 1) throw new CommandFailure(`"${text}" is ambiguous: write ${found.join(' or ')}`)
  if (found.length === 1) return found[0]!
  const request = { target: text, action: 'drain', reason: 'undrain', author: userName(), dryRun: true } as const
  return (await client.call('POST /api/v1/overrides', request)).override.target
}
