import { reload } from './reload-verb.ts'

jest.mock('@windrose/terminal/progress/progress', () => ({
  progress() {},
  endProgress() {},
  aboveProgress: (print) => print(),
}))
afterEach(() => jest.restoreAllMocks())

test.each([
  [{ changed: false, machineSettings: [] }, 'no change: still serving revision r'],
  [
    { changed: false, machineSettings: ['notify', 'server.nsid'] },
    'changed: notify, server.nsid; still serving revision r',
  ],
  [{ changed: true, machineSettings: [] }, 'serving revision r'],
])('reload reports %j as "%s"', async (outcome, text) => {
  const write = jest.spyOn(process.stdout, 'write').mockImplementation(() => true)
  await reload({}, { call: async () => ({ ...outcome, revision: 'r', warnings: [], restartNeeded: [] }) })
  expect(write.mock.calls.map(([line]) => line)).toEqual([`${text}\n`])
})
