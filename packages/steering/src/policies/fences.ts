import { allSteps, type Pool, type Service } from '../service.ts'
import { getsNothing } from './geo.ts'

/** The areas whose clients never get other pools than these. Areas that get nothing are left out. */
export function listFences({ steps, pools }: Pick<Service, 'steps' | 'pools'>): readonly Fence[] {
  return allSteps(steps).flatMap((step) =>
    step.kind === 'geo'
      ? step.areas
          .filter((area) => area.fence && !getsNothing(area))
          .map(({ label, tiers }) => ({ label, pools: tiers.flat().map((position) => pools[position]!) }))
      : [],
  )
}

export interface Fence {
  readonly label: string
  readonly pools: readonly Pool[]
}
