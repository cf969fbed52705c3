import type { Weight } from '../routes/fields.ts'

/** What a share is a share of, for sentences such as `a third of recent queries`. */
export const WEIGHT_WORDS: Readonly<Record<Weight, string>> = {
  queries: 'recent queries',
  population: 'clients (by population)',
  networks: 'client networks',
}

/** How shares were weighted, as a note on the column with that heading. */
export const WEIGHT_NOTES: Readonly<Record<Weight, string>> = {
  queries: "Traffic: shares are weighted by the service's recent queries.",
  population: 'Population: shares are weighted by people, because too few recent queries are known.',
  networks: 'Networks: shares count networks, not users.',
}

/** Headings of columns with shares. */
export const WEIGHT_HEADINGS: Readonly<Record<Weight, string>> = {
  queries: 'Traffic',
  population: 'Population',
  networks: 'Networks',
}
