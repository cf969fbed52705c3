import { RECIPES, type Recipe } from './recipes.ts'

/** The how-to's script, or a variant of it. */
export interface Deploy {
  /** The script reloads the proxy first, as the how-to's does. */
  readonly reloads: boolean
  /** With the default `linger`. */
  readonly lingers: boolean
  readonly stopsProxy?: true
}

/** What happens to the first of a service's two sites. */
export interface Scene {
  readonly title: string
  readonly event: 'nothing' | 'refusal' | 'silence' | 'crash' | 'drain' | Deploy
  readonly recipe?: Recipe
  readonly minAnswers?: 2
  readonly isTuned?: true
  /** For each version of HTTP. */
  readonly trials?: number
  /** The most seconds that any client may lose: on average, and in its worst trial. */
  readonly goal?: { readonly mean?: number; readonly worst: number }
}

const BARE: Deploy = { reloads: false, lingers: false }
const BY_THE_BOOK: Deploy = { reloads: true, lingers: true }
const NOTHING = { worst: 0 }

/** The proxy closes each connection, so a client stays only for as long as it keeps the address. */
export const KEEPS_ADDRESS: Scene = { title: 'seconds for which it keeps an address', event: 'drain' }

export const SCENES: readonly Scene[] = [
  { title: 'calm', event: 'nothing', goal: NOTHING },
  { title: 'the site refuses', event: 'refusal', trials: 2 },
  { title: 'the same with `min_answers: 2`', event: 'refusal', minAnswers: 2 },
  { title: 'the site goes silent', event: 'silence', trials: 2 },
  { title: 'the same with `min_answers: 2`', event: 'silence', minAnswers: 2 },
  { title: 'the same with settings for Go and Java', event: 'silence', isTuned: true, trials: 2, goal: { worst: 75 } },
  { title: 'the application dies', event: 'crash' },
  { title: 'a deploy stops the application', event: BARE },
  { title: 'the same with `linger`', event: { ...BARE, lingers: true } },
  { title: "the how-to's deploy", event: BY_THE_BOOK, goal: NOTHING },
  { title: 'the same, and it stops the proxy', event: { ...BY_THE_BOOK, stopsProxy: true }, goal: NOTHING },
  { title: 'the same without `linger`', event: { reloads: true, lingers: false, stopsProxy: true } },
  ...RECIPES.flatMap((recipe): Scene[] => [
    { title: `recipe for ${recipe}: calm`, event: 'nothing', recipe, goal: NOTHING },
    {
      title: `recipe for ${recipe}: the application dies`,
      event: 'crash',
      recipe,
      trials: 2,
      goal: { mean: 10, worst: 15 },
    },
    { title: `recipe for ${recipe}: a deploy stops the application`, event: BARE, recipe, goal: NOTHING },
  ]),
  KEEPS_ADDRESS,
]

/** For so long after the event, failed requests count. */
export const WATCH_S = 180
/** For so long a deploy takes the application away. */
export const INSTALL_S = 40
