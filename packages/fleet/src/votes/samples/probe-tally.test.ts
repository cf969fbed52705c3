import { ProbeTally } from './probe-tally.ts'

/** A word for each vantage, with a dot for each probe that passes. */
function tallyOf(results) {
  const tally = new ProbeTally()
  for (const [vantage, word] of results.split(' ').entries())
    for (const letter of word) tally.addSample(`${vantage}`, letter === 'x')
  return tally
}

test.each([
  ['xxxx..... ..... .....', 1, false],
  ['.x... .x... .....', 1, false],
  ['.x.x. .x... ..........', 1, true],
  ['.x.x. .x... ..........', 100, false],
  ['.x.x.x.x ..... .....', 1, false],
  ['.x.x.x.x ..........', 1, false],
  ['.x.x.x.x .. ..', 1, true],
])('the probes "%s" of one of %d tallies show a steady share of failures: %s', (results, tallies, fails) => {
  expect(tallyOf(results).fails(tallies)).toBe(fails)
})

test('the first probes of a large pool count with their failures', () => {
  const targets = Array(100).fill({ check: { intervalMs: 1000 } })
  const votes = { failingShares: ([position]) => new Map([['fra', Number(position < 30)]]) }
  const tally = new ProbeTally()
  tally.addCounted({ targets }, votes, targets.keys(), 1000)
  expect([tally.total, tally.fails(1)]).toEqual([{ probes: 100, failed: 30 }, true])
})

test('tallies with one failure each fail together, unless many clean ones outweigh them', () => {
  const bad = Array(10).fill(tallyOf('.x..'))
  const clean = Array(50).fill(tallyOf('....'))
  expect([bad[0], ProbeTally.join(bad), ProbeTally.join([...clean, ...bad])].map((joined) => joined.fails(1))).toEqual([
    false,
    true,
    false,
  ])
})
