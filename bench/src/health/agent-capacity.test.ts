import { flawOfProbes } from './agent-capacity.ts'

test("an agent's run counts only if nearly all due probes have passed", () => {
  expect(flawOfProbes('tcp', 30_000, { probes: 29_981, failures: 0 })).toBeUndefined()
  expect(flawOfProbes('https', 3000, { probes: 3000, failures: 2900 })).toMatch('only 100 of 3000 due https probes')
  expect(flawOfProbes('https', 3000, { probes: 800, failures: 0 })).toMatch('only 800 of 3000 due https probes')
})
