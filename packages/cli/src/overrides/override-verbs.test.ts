import { ControlClient } from '../client/control-client.ts'
import { undrain } from './override-verbs.ts'

test('undrain ends nothing if a site and a service of that name are both drained', async () => {
  const overrides = ['site:edge', 'service:edge'].map((target) => ({ id: target, target, action: 'drain' }))
  const send = jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ overrides, planned: [] })
  await expect(undrain({ api: 'http://127.0.0.1:1', target: 'edge' })).rejects.toThrow(
    '"edge" is ambiguous: write site:edge or service:edge',
  )
  expect(send.mock.calls.map(([{ method }]) => method)).toEqual(['GET'])
})
