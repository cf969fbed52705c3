import { SeededRandom } from '../load/seeded-random.ts'
import type { SiteSet, Sites } from './services.ts'

/** Twenty cities in which clouds have regions. */
export const REGIONS: Sites = {
  fra: [50.11, 8.68],
  iad: [38.95, -77.45],
  sin: [1.35, 103.99],
  lon: [51.51, -0.13],
  par: [48.86, 2.35],
  sto: [59.33, 18.07],
  mad: [40.42, -3.7],
  waw: [52.23, 21.01],
  chi: [41.88, -87.63],
  dfw: [32.78, -96.8],
  sjc: [37.34, -121.89],
  yto: [43.65, -79.38],
  sao: [-23.55, -46.63],
  jnb: [-26.2, 28.05],
  dxb: [25.2, 55.27],
  bom: [19.08, 72.88],
  hkg: [22.32, 114.17],
  sel: [37.57, 126.98],
  tyo: [35.68, 139.69],
  syd: [-33.87, 151.21],
}

/** The set of a small server, and of services that all have the same sites. */
export const ONE_SET: SiteSet = ['fra', 'iad', 'sin']

/** All 1,140 sets of three regions, in a random order that is the same in each run. */
export const ALL_SETS: readonly SiteSet[] = shuffledSets(Object.keys(REGIONS))

function shuffledSets(names: readonly string[]): SiteSet[] {
  const random = new SeededRandom(1)
  const sets: SiteSet[] = []
  for (const [i, first] of names.entries()) {
    for (const [k, second] of names.slice(0, i).entries()) {
      for (const third of names.slice(0, k)) sets.splice(random.below(sets.length + 1), 0, [third, second, first])
    }
  }
  return sets
}

/** The size of the company that is measured. */
export interface Company {
  /** The number of services. Each has its own set, from the start of `ALL_SETS`. */
  readonly services: number
  /** The number of these sets that another build gets, because it may be unable to start with all. */
  readonly sample: number
}

/** The numbers of the services in the sample, evenly spread. */
export function sampleOf({ services, sample }: Company): number[] {
  const count = Math.min(services, sample)
  return Array.from({ length: count }, (_, i) => Math.floor((i * services) / count))
}
