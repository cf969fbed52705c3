import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { ControlClient } from '../client/control-client.ts'
import { showHistory } from './show-history.ts'

afterEach(() => jest.restoreAllMocks())

test("the history leaves out another server's load during a rollout, but shows one that comes later", async () => {
  const ago = (seconds) => new Date(Date.now() - seconds * 1000).toISOString()
  const rollout = { id: 'r', kind: 'apply', phase: 'done', author: '', reason: '', plan: '' }
  const load = (revision, at) => ({
    kind: 'configuration',
    server: 'ns2',
    by: '',
    changes: [],
    error: null,
    revision,
    at,
  })
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({
    incidents: [],
    sources: [],
    actions: [load('during', ago(295)), load('later', ago(100))],
    rollouts: [{ ...rollout, startedAt: ago(300), endedAt: ago(290) }],
  })
  const [given, captured] = capture()
  await withSurroundings(given, () => showHistory({ api: 'http://127.0.0.1:1', since: '1h' }))
  expect(captured.stdout.match(/(?<=loaded configuration )\w+/g)).toEqual(['later'])
})
