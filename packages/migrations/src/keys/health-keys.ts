import { type Fields, isFields } from '../fields.ts'
import { SIGNING_KEYS, SIGNING_STEPS } from './key-tables.ts'
import type { Translation } from './translation.ts'

/** Turns `ramp: on` and `ramp: { step }` into the duration of the four steps. */
export function translateRamp(translation: Translation, health: Fields): void {
  const { ramp } = health
  if (ramp !== true && ramp !== 'on' && !isFields(ramp)) return
  const { step = '30s', ...others } = isFields(ramp) ? ramp : {}
  // The schema refuses what is left as it is.
  if (typeof step !== 'string' || !/^(\d{1,9}(ms|[smhd])){1,5}$/.test(step) || Object.keys(others).length > 0) return
  const whole = step.replaceAll(/\d+/g, (count) => `${Number(count) * RAMP_STEPS}`)
  health['ramp'] = whole
  translation.warn(['health', 'ramp'], 'now the duration of the whole ramp', `write "ramp: ${whole}"`)
}

/** `control_targets` were any TCP servers, and `control` takes DNS servers: only an empty list means the same. */
export function translateControlTargets(translation: Translation, health: Fields): void {
  const { control_targets: targets, control } = health
  if (targets === undefined) return
  delete health['control_targets']
  const path = ['health', 'control_targets']
  if (Array.isArray(targets) && targets.length === 0 && control === undefined) {
    health['control'] = []
    translation.warn(path, 'replaced by "control"', 'write "control: []"')
  } else {
    const hint =
      'the DNS servers in "health.control" are asked, by default the root name servers; agents take --control'
    translation.warn(path, 'ignored', hint)
  }
}

/** Refuses keys that asked for signatures, until `keys` does so. */
export function translateSigning(translation: Translation, health: Fields): void {
  for (const key of SIGNING_KEYS.filter((one) => Object.hasOwn(health, one))) {
    const value = health[key]
    delete health[key]
    const isOff = value === false || value === 'off' || (isFields(value) && Object.keys(value).length === 0)
    if (isOff || health['keys'] !== undefined) {
      translation.warn(['health', key], 'ignored', 'remove it: with "health.keys" only signed entries count')
    } else {
      translation.refuse(
        ['health', key],
        'replaced by "keys": without them unsigned entries would count',
        SIGNING_STEPS,
      )
    }
  }
}

const RAMP_STEPS = 4
