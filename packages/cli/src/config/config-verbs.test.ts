import { clientOf } from '../client/api-options.ts'
import { showConfig } from './config-verbs.ts'

jest.mock('../client/api-options.ts', () => ({ clientOf: jest.fn() }))

test('a response with a path that leaves the folder is refused', async () => {
  jest.mocked(clientOf).mockReturnValue({ call: async () => ({ files: { 'windrose.yaml': '', '../x': '' } }) })
  await expect(showConfig({})).rejects.toThrow('invalid path "../x"')
})
