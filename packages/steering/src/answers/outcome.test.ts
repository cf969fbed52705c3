import fc from 'fast-check'
import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import type { Endpoint } from '../service.ts'
import { anyClient, anyFixture } from '../testing/fixtures.ts'
import { closeCircle, turnCircle } from './circle.ts'
import { BUCKETS } from './client-bucket.ts'
import { type ClientMove, type DecisionOutcome, movesBetween, NOBODY, outcomeOfDecision } from './outcome.ts'

const endpoint = (index: number): Endpoint => ({
  index,
  id: `web/s${index}/a`,
  kind: 'ipv4',
  target: Uint8Array.of(192, 0, 2, index),
  label: `a${index}`,
  weight: 1,
})

/** A decision of answers, each a list of endpoints, with shares. */
function decision(
  variants: readonly (readonly [share: number, ...endpoints: number[]])[],
  buckets?: number[],
): Decision {
  return {
    variants: variants.map(([share, ...endpoints]) => ({ share, endpoints: endpoints.map(endpoint) })),
    empty: 'nodata',
    pick: buckets === undefined ? 'random' : 'client',
    buckets: buckets && Uint8Array.from({ length: BUCKETS }, (_, i) => buckets[i % buckets.length]!),
    basis: 'up',
    ttl: 30,
    dependsOnClient: true,
    validUntil: Number.POSITIVE_INFINITY,
    trace: [],
    leftOut: [],
  }
}

/** Two endpoints for each site. */
const siteOf = ({ index }: Endpoint): number => index >> 1
const outcome = (...parts: Parameters<typeof decision>): DecisionOutcome =>
  outcomeOfDecision(decision(...parts), siteOf)
const format = (moves: readonly ClientMove[]): string[] =>
  moves.map(({ from, to, share }) => `${from}>${to} ${share}`).sort()

describe('an outcome', () => {
  test('the clients of an answer count evenly for its addresses, in whatever order they are', () => {
    expect([
      ...outcome([
        [0.5, 0, 2],
        [0.25, 0, 1, 2, 4],
        [0.25, 2, 0],
      ]).shares,
    ]).toEqual([
      [0, 0.5],
      [1, 0.4375],
      [2, 0.0625],
    ])
  })

  test('an answer of a whole circle counts for all its addresses, and not only for those that are listed', () => {
    const circle = closeCircle(Array.from({ length: 100 }, (_, i) => endpoint(i < 75 ? 0 : 2)))
    const variants = [{ ...turnCircle(circle, 0), share: 1 }]
    expect([...outcomeOfDecision({ ...decision([]), variants }, siteOf).shares.values()]).toEqual([0.75, 0.25])
  })

  test('an endpoint without an address takes no clients from the others of its answer', () => {
    const { shares } = outcomeOfDecision(decision([[1, 0, 2]]), ({ index }) => (index === 0 ? NOBODY : 1))
    expect([...shares]).toEqual([[1, 1]])
  })

  test('an outcome is nobody where there is no answer', () => expect([...outcome([]).shares]).toEqual([[NOBODY, 1]]))

  test('there are no buckets if all of them lead to one site', () => {
    expect(
      outcome(
        [
          [0.5, 0],
          [0.5, 1],
        ],
        [0, 1],
      ).buckets,
    ).toBeUndefined()
    expect(
      outcome(
        [
          [0.5, 0],
          [0.5, 2],
        ],
        [0, 1],
      ).buckets.table,
    ).toHaveLength(BUCKETS)
  })
})

describe('moves', () => {
  test('moves between drawn answers are as few as the shares allow, and go to the sites that gain', () => {
    const before = outcome([
      [0.5, 0],
      [0.3, 2],
      [0.2, 4],
    ])
    expect(
      format(
        movesBetween(
          before,
          outcome([
            [0.5, 0],
            [0.3, 2],
            [0.2, 4],
          ]),
          true,
        ),
      ),
    ).toEqual(['0>0 0.5', '1>1 0.3', '2>2 0.2'])
    expect(
      format(
        movesBetween(
          before,
          outcome([
            [0.625, 2],
            [0.375, 4],
          ]),
          true,
        ),
      ),
    ).toEqual(['0>1 0.325', '0>2 0.175', '1>1 0.3', '2>2 0.2'])
    expect(format(movesBetween(before, outcome([]), true))).toEqual(['0>-1 0.5', '1>-1 0.3', '2>-1 0.2'])
  })

  test('clients with fixed buckets move with their buckets, even if the shares stay the same', () => {
    const halves = [
      [0.5, 0],
      [0.5, 2],
    ] as const
    const first = outcome(halves, [0, 1])
    const other = outcome(halves, [1, 0])
    expect(format(movesBetween(first, other, true))).toEqual(['0>1 0.5', '1>0 0.5'])
    expect(format(movesBetween(first, first, true))).toEqual(['0>0 0.5', '1>1 0.5'])
    expect(format(movesBetween(first, other, false))).toEqual(['0>0 0.5', '1>1 0.5'])
  })

  test('a bucket that changes one of its two addresses moves half of its clients', () => {
    const [first, other] = [2, 6].map((second) =>
      outcome(
        [
          [0.5, 0, second],
          [0.5, 4],
        ],
        [0, 1],
      ),
    )
    expect(format(movesBetween(first, other, true))).toEqual(['0>0 0.25', '1>3 0.25', '2>2 0.5'])
  })

  test('for any two decisions the moves add up to the shares, and as many clients as possible stay', async () => {
    await fc.assert(
      fc.property(
        fc.tuple(
          anyFixture(['nearest', 'weighted']),
          anyFixture(['consistent']),
          anyFixture(['failover', 'consistent']),
        ),
        anyClient,
        fc.nat(2),
        fc.nat(2),
        (fixtures, client, first, second) => {
          const [before, after] = [fixtures[first]!, fixtures[second]!].map(({ service, health }) =>
            outcomeOfDecision(decide(service, 'ipv4', client, health), siteOf),
          ) as [DecisionOutcome, DecisionOutcome]
          const moves = movesBetween(before, after, true)
          expectShares(
            sum(moves, ({ from }) => from),
            before.shares,
          )
          expectShares(
            sum(moves, ({ to }) => to),
            after.shares,
          )
          const stays = sum(
            moves.filter(({ from, to }) => from === to),
            ({ from }) => from,
          )
          for (const [group, share] of stays) {
            const max = Math.min(before.shares.get(group) ?? 0, after.shares.get(group) ?? 0)
            expect(share).toBeLessThan(max + 1e-9)
            if (before.buckets === undefined || after.buckets === undefined) expect(share).toBeGreaterThan(max - 1e-9)
          }
        },
      ),
    )
  })
})

function sum(moves: readonly ClientMove[], groupOf: (move: ClientMove) => number): Map<number, number> {
  const sums = new Map<number, number>()
  for (const move of moves) sums.set(groupOf(move), (sums.get(groupOf(move)) ?? 0) + move.share)
  return sums
}

/** Shares of groups, without rounding errors. */
function expectShares(got: ReadonlyMap<number, number>, wanted: ReadonlyMap<number, number>): void {
  for (const group of new Set([...got.keys(), ...wanted.keys()])) {
    expect(Math.abs((got.get(group) ?? 0) - (wanted.get(group) ?? 0))).toBeLessThan(1e-9)
  }
}

test('clients are followed from a bucket to its fine parts', () => {
  const coarse = outcome(
    [
      [0.5, 0],
      [0.5, 2],
    ],
    [0, 1],
  )
  // The first part of each bucket goes to a third site.
  const table = new Int32Array(BUCKETS * 64).map((_, fine) => (fine % 64 === 0 ? 2 : (fine >> 6) % 2))
  const buckets = { table, splits: [0, 1, 2].map((site) => new Map([[site, 1]])) }
  const moves = format(movesBetween(coarse, { shares: new Map(), buckets }, true))
  expect(moves).toEqual([`0>0 ${63 / 128}`, `0>2 ${1 / 128}`, `1>1 ${63 / 128}`, `1>2 ${1 / 128}`])
})
