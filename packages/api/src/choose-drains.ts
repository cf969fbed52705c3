import { isHold } from '@windrose/text'
import type { OverrideBody, OverridesBody } from './routes/overrides.ts'

/**
 * Which of the active drains of one target `undrain` ends (T7). A limited token ends its own, or else those of its team. If the
 * team has none either, the server refuses with the name of the owner. A hold ends only if it is the last drain.
 */
export function chooseDrains(
  drains: readonly OverrideBody[],
  caller: OverridesBody['caller'],
): readonly OverrideBody[] {
  const choices = [
    drains.filter(({ author }) => author === caller?.author),
    drains.filter(({ team }) => team !== undefined && team === caller?.team),
    drains.filter((drain) => !isHold(drain)),
  ]
  return choices.find(({ length }) => length > 0) ?? drains
}
