import type { AuditBody, IncidentBody } from '@windrose/api'
import { layLanes } from '../timeline/lanes.ts'

/** An incident or a drain, in epoch milliseconds. */
export interface TrafficMark {
  readonly kind: 'down' | 'drain'
  readonly from: number
  readonly to: number
  readonly text: string
}

/** The incidents and drains that touch a time range, oldest first. */
export function trafficMarks(
  incidents: readonly IncidentBody[],
  actions: AuditBody['actions'],
  start: number,
  end: number,
): readonly TrafficMark[] {
  const drains = actions.filter((action) => action.kind === 'override' && action.override.action === 'drain')
  const { sites, overrides } = layLanes({ incidents, actions: drains, transitions: [], problems: [] }, start, end)
  const down = [...sites].flatMap(([site, marks]) =>
    marks
      .filter(({ kind }) => kind === 'down')
      .map(({ from, to }): TrafficMark => ({ kind: 'down', from, to, text: `${site} down` })),
  )
  const drained = overrides
    .filter(({ to }) => to >= start)
    .map(({ from, to, text }): TrafficMark => ({ kind: 'drain', from, to, text: `drain of ${text}` }))
  return [...down, ...drained].sort((a, b) => a.from - b.from)
}
