import { toOverrideBody } from '@windrose/core'
import { describeOverload, type Fleet } from '@windrose/fleet'
import { formatOverload, formatPossibleOverload, formatUse, type UnservedClients } from '@windrose/guarantees'
import { formatAction } from '@windrose/messages'
import type { Override } from '@windrose/overrides'
import { formatList, type OverrideTarget } from '@windrose/text'
import { DrainPrediction, type SiteLoads } from './drain-prediction.ts'
import { type DrainedTarget, readDrainedTarget, tableUnder } from './drained-target.ts'
import { findServing } from './find-serving.ts'
import { findSharing, type SharedAddress } from './find-sharing.ts'
import { type DeployContext, findStaying, type StayingClients } from './find-staying.ts'
import { findTroubles } from './find-troubles.ts'

/** A drain that is asked for, or is in force. */
export interface DrainQuestion {
  readonly target: OverrideTarget
  /** The overrides to assume. By default those in force on this server. */
  readonly overrides?: readonly Override[]
  /** A deploy asks only for the clients that would be worse off than at the target. */
  readonly deploy?: DeployContext | undefined
  /** By default the present state is read. A caller that asks again after it has made the drain passes its first one. */
  readonly prediction?: DrainPrediction | undefined
  /** Saves reading the target a second time. */
  readonly drained?: DrainedTarget
  /** The loads by where each client goes, from the what-if thread. They settle an overload that is otherwise only possible. */
  readonly loads?: SiteLoads | undefined
}

interface Reason {
  readonly message: string
}

interface Reasons {
  /** Clients would have no healthy endpoint in service. */
  readonly unserved: Reason & { readonly service: string }
  /** A service leads to such a one by a cname or alias. */
  readonly following: Reason
  /** Under `overrides`, which must include the drain, clients still get the target, or no working address in its place. */
  readonly staying: StayingClients
  /** Under `overrides`, which must include the drain, another site hands out an address of the target. */
  readonly sharing: SharedAddress
  /** Clients get working endpoints of the target now. If it has failures, then nothing better is left for them. */
  readonly serving: Reason & { readonly service: string }
  /** Clients have no healthy address already, so a drain does not help them. */
  readonly stranded: Reason & { readonly service: string }
  /** The remaining sites would go over the limit at which they spill. */
  readonly over_limit: Reason
  readonly maybe_over_limit: Reason
  /** The clients that the target serves well would take the remaining sites beyond their whole capacity. */
  readonly over_capacity: Reason
  /** The target carries a part of an overload that pools share (C11). */
  readonly shared_overload: Reason
  /** The target is a site, and another one is full, or has a pool that is down or drained. */
  readonly trouble_elsewhere: Reason
  /** One of `overrides` keeps clients from anything. */
  readonly other_override: Reason
}

/** The kinds of reason against a drain. */
export type ObstacleKind = keyof Reasons
/** A reason against a drain, of one of these kinds. */
export type Obstacle<Kind extends ObstacleKind> = { [Key in Kind]: Reasons[Key] & { readonly kind: Key } }[Kind]

/**
 * Says what stands against a drain. A plain drain warns of obstacles (H6), drills and deploys are refused for them (T7), and the
 * dashboard does not offer such a drain. Running deploys ask every second, so only the given `kinds` are looked for. The obstacles
 * are in their order.
 */
export function findObstacles<Kind extends ObstacleKind>(
  fleet: Fleet,
  question: DrainQuestion,
  kinds: readonly Kind[],
): readonly Obstacle<Kind>[] {
  const { target, overrides = fleet.overrides.inForce, deploy, loads = [] } = question
  let { prediction, drained } = question
  const read = (): DrainedTarget => (drained ??= readDrainedTarget(fleet, target))
  const predict = (): DrainPrediction => (prediction ??= new DrainPrediction(fleet, target))
  const finders: { readonly [Key in ObstacleKind]: () => readonly Reasons[Key][] } = {
    unserved: () => predict().loss.unserved.map(describeUnserved),
    following: () =>
      predict().loss.following.map(({ name }) => ({
        message: `${name}: the result is unknown, since a cname or alias leads to a service without healthy endpoints`,
      })),
    staying: () => findStaying(read(), overrides, fleet.clock.timeMs(), deploy),
    sharing: () => findSharing(target, read(), tableUnder(read(), overrides, fleet.clock.timeMs())),
    serving: () => findServing(read()).map((service) => ({ service, message: `it serves clients of ${service}` })),
    stranded: () =>
      read()
        .services.filter((service) => fleet.unservedOf(service).length > 0)
        .map(({ name }) => ({ service: name, message: `clients of ${name} have no healthy address` })),
    over_limit: () => describe(predict().overLimit(loads), formatOverload),
    maybe_over_limit: () => {
      const { possibleOverload } = predict().loss
      return describe(possibleOverload === undefined ? [] : [possibleOverload], formatPossibleOverload)
    },
    over_capacity: () =>
      describe(
        predict().overCapacity(loads, overrides),
        ({ sites, load, limit, unit }) =>
          `the load would exceed the whole capacity of ${formatList(sites, 5)}: ${formatUse(load, limit, unit)}`,
      ),
    shared_overload: () =>
      describe(
        predict().sharedOverloads,
        (overload) => `${formatList(overload.pools, 5)} share an overload: ${describeOverload(overload)}`,
      ),
    trouble_elsewhere: () => describe(target.kind === 'site' ? findTroubles(fleet, target.site) : [], String),
    other_override: () =>
      describe(
        overrides.filter(({ action }) => action !== 'up').map(toOverrideBody),
        (override) =>
          `${formatAction(override)} of ${override.target} is in force or planned (${override.author}: ${override.reason})`,
      ),
  }
  return kinds.flatMap((kind) => finders[kind]().map((reason) => ({ ...reason, kind })))
}

function describe<T>(found: readonly T[], format: (finding: T) => string): readonly Reason[] {
  return found.map((finding) => ({ message: format(finding) }))
}

function describeUnserved({ dependants: { service }, family, area }: UnservedClients): Reasons['unserved'] {
  const fence = area === undefined ? '' : ` in the area ${area}, which has a fence`
  const message = `${service.name} has no other healthy endpoint for ${family === 'ipv4' ? 'IPv4' : 'IPv6'}${fence}`
  return { service: service.name, message }
}
