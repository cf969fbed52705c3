import type { OverrideBody } from '../routes/overrides.ts'

/** The action of an override with its share: `down`, `drain`, `25 % drain`, `drill`. */
export function actionWords({ action, share, drill }: Pick<OverrideBody, 'action' | 'share' | 'drill'>): string {
  if (drill === true) return 'drill'
  return share === undefined ? action : `${Math.round(share * 100)} % ${action}`
}

/** `drained`, or `drained for 25 % of its clients`. */
export function drainedWords({ share }: Pick<OverrideBody, 'share'>): string {
  return share === undefined ? 'drained' : `drained for ${Math.round(share * 100)} % of its clients`
}
