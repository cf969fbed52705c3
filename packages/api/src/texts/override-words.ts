import { printWholePercent } from '@windrose/text'
import type { OverrideBody } from '../routes/overrides.ts'

/** The action of an override with its share: `down`, `drain`, `25 % drain`, `drill`. */
export function actionWords({ action, share, drill }: Pick<OverrideBody, 'action' | 'share' | 'drill'>): string {
  if (drill === true) return 'drill'
  return share === undefined ? action : `${printWholePercent(share)} ${action}`
}

/** The target of an override without its kind: `fra` for `site:fra`. */
export function targetName(target: string): string {
  return target.replace(/^\w+:/, '')
}

/** `drained`, or `drained for 25 % of its clients`. */
export function drainedWords({ share }: Pick<OverrideBody, 'share'>): string {
  return share === undefined ? 'drained' : `drained for ${printWholePercent(share)} of its clients`
}
