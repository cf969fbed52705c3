import { connectionShares, descriptorLimit, descriptorsForProbes } from './descriptor-limit.ts'

test('the limit of this process is known on Linux', () => {
  expect(descriptorLimit()).toBeGreaterThan(0)
})

test.each([64, 256, 1024, 20_000, 1_048_576, Number.POSITIVE_INFINITY])(
  'of %d descriptors, more than a third stays free for reloads, probes and threads',
  (limit) => {
    const { tcp, control } = connectionShares(limit)
    expect(control).toBeGreaterThanOrEqual(8)
    expect(control).toBeLessThanOrEqual(256)
    if (limit === Number.POSITIVE_INFINITY) return
    expect(limit - tcp - control).toBeGreaterThan(limit / 3)
    if (limit > 64) expect(limit - tcp - control).toBeGreaterThanOrEqual(192)
  },
)

test('probes get only the descriptors that DNS, the control API and a reload cannot need', () => {
  const limits = [1024, 4096, 20_000, Number.POSITIVE_INFINITY]
  expect(limits.map((limit) => descriptorsForProbes(limit, 1000, 3))).toEqual([0, 1944, 17_848, 40_000])
})
