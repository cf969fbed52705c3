import type { RecordSet } from './route53-rules.ts'

type Routing = Omit<RecordSet, 'Name' | 'Type'>

const AREAS = [
  { CountryCode: '*' },
  { ContinentCode: 'EU' },
  { CountryCode: 'DE' },
  { CountryCode: 'US' },
  { CountryCode: 'US', SubdivisionCode: 'CA' },
]
const PLACES = [
  ['50', '8', 0],
  ['39', '-77', 20],
  ['1', '104', -30],
] as const

/** Creates record sets with random routing. Some are aliases of earlier names, some have health checks. */
export function randomSets(random: () => number, names: number): RecordSet[] {
  const below = (limit: number): number => Math.floor(random() * limit)
  const oneOf = <T>(items: readonly T[]): T => items[below(items.length)]!
  const several = <T>(max: number, make: () => T): T[] => Array.from({ length: 1 + below(max) }, make)
  let next = 0
  const content = (owner: number, type: RecordSet['Type'], routing: Routing): Routing => {
    if (owner > 0 && routing.MultiValueAnswer === undefined && random() < 0.2) {
      return { AliasTarget: { DNSName: `n${below(owner)}.example.com.`, EvaluateTargetHealth: random() < 0.8 } }
    }
    const number = next++
    const address = (half: number): string =>
      type === 'A' ? `198.${18 + half}.${number >> 8}.${number & 255}` : `2001:db8:${half}::${number}`
    if (random() < 0.5) return { HealthCheckId: `h${address(1)}`, ResourceRecords: [{ Value: address(1) }] }
    return { ResourceRecords: [1, 2].slice(0, random() < 0.3 ? 2 : 1).map((half) => ({ Value: address(half) })) }
  }
  const routings: readonly (() => readonly Routing[])[] = [
    () => [{}],
    () => several(4, () => ({ Weight: oneOf([0, 1, 1, 3, 10]) })),
    () => [{ Failover: 'PRIMARY' }, { Failover: 'SECONDARY' }],
    () => several(5, () => ({ MultiValueAnswer: true })),
    () => AREAS.slice(0, 1 + below(5)).map((GeoLocation) => ({ GeoLocation })),
    () =>
      PLACES.map(([Latitude, Longitude, Bias]) => ({
        GeoProximityLocation: { Coordinates: { Latitude, Longitude }, Bias },
      })),
  ]
  return Array.from({ length: names }, (_, owner): RecordSet[] => {
    const common = oneOf(routings)
    const types = oneOf<readonly RecordSet['Type'][]>([['A'], ['A'], ['A', 'AAAA']])
    return types.flatMap((Type) => {
      const routing = (random() < 0.7 ? common : oneOf(routings))()
      return routing.map((own, i) => ({
        Name: `n${owner}.example.com.`,
        Type,
        TTL: 60,
        ...(routing.length === 1 && Object.keys(own).length === 0 ? {} : { SetIdentifier: `s${i}` }),
        ...own,
        ...content(owner, Type, own),
      }))
    })
  }).flat()
}
