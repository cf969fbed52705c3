import type { Instruction } from '../growing-set.ts'

/** A state that an operator forces, with author, reason and expiry. */
export interface Override extends Instruction {
  readonly target: OverrideTarget
  /** `drain`: answered only if nothing else is up. `down`: never answered. `up`: answered whatever the checks say. */
  readonly action: 'drain' | 'down' | 'up'
  /** Only of a partial drain: the clients that it moves, a whole percentage from 1 to 99. */
  readonly percent?: number
  /** The drain of a site is a drill: any server clears it when another site is in trouble. */
  readonly drill?: boolean
  readonly reason: string
  readonly author: string
}

/** What an override applies to. Every name may be a pattern in which `*` stands for any characters. */
export type OverrideTarget =
  | { readonly kind: 'site'; readonly site: string }
  | { readonly kind: 'service'; readonly service: string }
  | { readonly kind: 'pool'; readonly service: string; readonly site: string }
  | { readonly kind: 'endpoint'; readonly service: string; readonly site: string; readonly endpoint: string }
