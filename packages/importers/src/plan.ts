import type { SourceOrigin, YamlValue } from './draft.ts'

/** How a name is answered, in terms that are common to all sources. */
export type AnswerPlan = EndpointDraw | SiteSelection

interface NamedPlan {
  /** Its name in the source, if it has one: `multifo!web`. */
  readonly own?: string
}

/** The endpoints of one site, and how answers are selected from the healthy ones. */
export interface EndpointDraw extends NamedPlan {
  readonly draw: 'all' | 'weighted' | 'consistent'
  readonly endpoints: readonly PlannedEndpoint[]
  /** The number of endpoints in an answer, if it is neither one nor all. */
  readonly answers?: number | undefined
  /** The share of endpoints that must be up; below it the next site is used. 0: one is enough. */
  readonly panic: number
  readonly site?: string
}

/** An endpoint of a plan. */
export interface PlannedEndpoint {
  /** An address, or a name with its final dot. */
  readonly target: string
  /** Whether a name is answered as a CNAME, or with its addresses. */
  readonly as?: 'cname' | 'alias'
  readonly weight?: number | undefined
  readonly standby?: true
  /** Checks and combinations of checks, all of which must pass. */
  readonly checks?: readonly YamlValue[]
  readonly comment?: string | undefined
}

/** Several sites, and the rule by which a client gets one. */
export interface SiteSelection extends NamedPlan {
  /** How a client gets a site: at random by weight, one endpoint of each, in order, by distance, by latency, or by the client's area. */
  readonly by: 'weight' | 'each' | 'order' | 'distance' | 'latency' | Areas
  readonly sites: ReadonlyMap<string, PlanPart>
  /** Whether clients stay at their site even if it lacks their address family. */
  readonly keepsSite?: boolean
}

/** One site of a selection, with its own plan. */
export interface PlanPart {
  readonly plan: AnswerPlan
  /** Its weight, in a choice by weight. With 0 it serves only if nothing else is up. */
  readonly weight?: number
  /** Its bias in a choice by distance, from -99 to 99. */
  readonly bias?: number
}

/** The sites of each area. The keys are as in windrose.yaml: `country:DE`, `10.0.0.0/8`, `default`. */
export type Areas = ReadonlyMap<string, Area>

/** The sites that the clients of one area get. */
export interface Area {
  /** The only sites for clients of the area, most preferred first. */
  readonly sites: readonly string[]
  /** Sorts the sites by distance instead. */
  readonly byDistance?: boolean
  readonly origin?: SourceOrigin
}
