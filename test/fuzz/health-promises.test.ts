import { checkHistory, PROMISES } from '../../packages/fleet/src/testing/promises/check-history.ts'
import { FAULTS, worldsOf } from '../../packages/fleet/src/testing/promises/faults.ts'
import {
  createDraw,
  type Episode,
  overlappingFaults,
  singleFaults,
} from '../../packages/fleet/src/testing/promises/histories.ts'
import { survey } from '../../packages/fleet/src/testing/promises/survey.ts'

/**
 * Tests the promises of health with the real code in worlds with faults. `npm run fuzz -- --histories COUNT --seed NUMBER` plays
 * more histories; each failure prints its history.
 */
const COUNT = Number(process.env['FUZZ_HISTORIES'] ?? 90)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
const LIMIT_MS = 60_000 + COUNT * 10_000

test(
  `every promise holds during any single fault, after its repair, and after restarts: ${Object.values(PROMISES).join('; ')}`,
  async () => {
    const draw = createDraw(SEED)
    const all = worldsOf([2, 3, 4]).flatMap(singleFaults)
    const kinds = Object.keys(FAULTS)
    const drawn = Array.from({ length: COUNT }, (_, i) => {
      const alike = all.filter(
        ({ episodes, always = [] }) => (always[0] ?? episodes[0]!.fault).kind === kinds[i % kinds.length],
      )
      return alike[draw(alike.length)]!
    })
    expect((await survey(COUNT >= all.length ? all : drawn)).broken).toEqual([])
  },
  LIMIT_MS,
)

const [two, three] = [
  { sites: 2, stores: [0, 1] },
  { sites: 3, stores: [0, 1, 2] },
]
const during = (kind, at, to = 99, more = {}) => ({ fault: { kind, at, ...more }, from: 14, to })

test.each([
  ['nobody can run a check', { world: three, episodes: [during('unprobed', 0)] }],
  ['the only witness burns', { world: two, always: [{ kind: 'private', at: 0 }], episodes: [during('burn', 0)] }],
  ['the link between two sites returns', { world: two, episodes: [during('link', 0, 35, { to: 1 })] }],
  ['two sites doubt each other', { world: { sites: 2, stores: [-1] }, episodes: [during('link', 0, 99, { to: 1 })] }],
  ['the uplink of a server fails', { world: three, episodes: [during('uplink', 0, 35)] }],
  ['a minority holds pools', { world: { ...three, manualFailback: true }, episodes: [during('isolated', 2, 35)] }],
  [
    'one of two sites burns and is held',
    { world: { ...two, manualFailback: true }, episodes: [during('burn', 0, 35)] },
  ],
  [
    'a server is killed just after a verdict',
    { world: two, episodes: [during('burn', 0)], kill: { site: 1, beat: 19 } },
  ],
  ['a server returns before its endpoint', { world: two, episodes: [during('burn', 0, 35), during('endpoint', 0)] }],
  ['a clock is ahead', { world: three, episodes: [during('ahead', 0)] }],
])('every promise holds when %s', async (_, history) => {
  expect((await survey([{ ...history, beats: 60 }])).broken).toEqual([])
})

test(
  'about one in a hundred histories with two or three faults at the same time breaks a promise',
  async () => {
    const count = Math.ceil(COUNT / 3)
    const { broken } = await survey(overlappingFaults(count, createDraw(SEED + 1)))
    // With room for the variation of a few histories.
    const max = 0.01 * count + 5 * Math.sqrt(0.01 * count) + 1
    expect(broken.length > max ? broken : []).toEqual([])
  },
  LIMIT_MS,
)

test(
  'a link that flaps for ever changes an answer at most 3 times a minute, even with a witness that lies',
  async () => {
    const world = { sites: 3, stores: [0, 1] }
    const liar: Episode = { fault: { kind: 'liar', at: 1 }, from: 10, to: 1000 }
    for (const base of [[], [liar]]) {
      for (const period of [3, 7, 20]) {
        const flaps = Array.from({ length: Math.floor(140 / period / 2) }, (_, i): Episode => {
          return { fault: { kind: 'cut', at: 0 }, from: 10 + 2 * i * period, to: 10 + (2 * i + 1) * period }
        })
        const { flips } = await checkHistory({ world, episodes: [...base, ...flaps], beats: 150 })
        // 150 beats are 5 minutes.
        expect({ period, liars: base.length, max: Math.max(15, flips) }).toEqual({
          period,
          liars: base.length,
          max: 15,
        })
      }
    }
  },
  LIMIT_MS,
)
