import { readKernelUdpErrors } from './kernel-metrics.ts'

jest.mock('node:fs', () => {
  const fs = jest.requireActual('node:fs')
  return { ...fs, readFileSync: (path, ...more) => fs.readFileSync(path.replace(/^\/proc\/net/, '/hidden'), ...more) }
})

test("the kernel's counters are read where /proc has only processes, as under the shipped unit", () => {
  expect(readKernelUdpErrors().map(({ family }) => family)).toContain('ipv4')
})
