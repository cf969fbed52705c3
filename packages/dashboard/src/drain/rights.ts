import { fitsLimit, type OverrideBody, type SessionBody, type StatusBody } from '@windrose/api'
import { isHold, parseOverrideTarget } from '@windrose/text'
import { useSession } from '../client/session.ts'

/** Which overrides the page offers. A user who has not signed in is offered all: the sign-in comes when one is confirmed. */
export interface Rights {
  /** Undefined unless the user is limited to these teams. */
  readonly teams: readonly string[] | undefined
  readonly mayDrainAt: (site: string) => boolean
  /** False if the token is limited to some services. */
  readonly mayDrainAll: boolean
  /** For a site, a service, a pool or an endpoint. */
  readonly mayOverride: (target: string) => boolean
  readonly mayEnd: (override: OverrideBody) => boolean
}

/** The overrides that the page offers to its present user. */
export function useRights(status: Pick<StatusBody, 'services'>): Rights {
  return findRights(status, useSession().known)
}

/** The overrides that the page offers to the user of a session. */
export function findRights({ services }: Pick<StatusBody, 'services'>, session: SessionBody | undefined): Rights {
  const { operates: teams, sites, services: named } = session ?? {}
  const isOwn = (team = ''): boolean => teams?.includes(team) ?? true
  const own = teams && new Set(services.flatMap(({ name, team }) => (isOwn(team) ? name : [])))
  const mayOverride = (target: string): boolean => {
    const { service = '*', site } = parseOverrideTarget(target)
    return (own?.has(service) ?? true) && fitsLimit(named, service) && (site === undefined || fitsLimit(sites, site))
  }
  const isWithinLimits = (target: string): boolean => {
    const { service, site } = parseOverrideTarget(target)
    return fitsLimit(named, service) && fitsLimit(sites, site)
  }
  return {
    teams,
    mayDrainAt: (site) => fitsLimit(sites, site),
    mayDrainAll: fitsLimit(named),
    mayOverride,
    mayEnd: (override) =>
      isWithinLimits(override.target) && (isHold(override) ? mayOverride(override.target) : isOwn(override.team)),
  }
}
