import { SelfReport } from './self-report.ts'

test.each([
  [100, 6],
  [30_000, 2],
])('in six seconds of changes, the details of %i targets are read %i times', (count, times) => {
  let reads = 0
  const prober = { revision: 0, detail: () => void reads++, stats: () => ({}) }
  const report = new SelfReport(prober)
  const targets = Array(count).fill({ id: 'a', check: {} })
  for (let now = 0; now < 6000; now += 50, prober.revision++) report.make(targets, now, now)
  expect(reads).toBe(count * times)
})
