import { ControlClient } from '../client/control-client.ts'
import { undrain } from './undrain-verb.ts'

test('undrain ends nothing if a site and a service of that name are both drained', async () => {
  const client = new ControlClient({ api: 'http://127.0.0.1:1' })
  const overrides = ['site:edge', 'service:edge'].map((target) => ({ id: target, target, action: 'drain' }))
  jest.spyOn(client, 'get').mockResolvedValue({ overrides, planned: [] })
  const send = jest.spyOn(client, 'send')
  await expect(undrain(client, 'edge', false)).rejects.toThrow('"edge" is ambiguous: write site:edge or service:edge')
  expect(send).not.toHaveBeenCalled()
})
