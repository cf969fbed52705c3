import { clientOf } from '../client/api-options.ts'
import { NotFound } from '../client/request-failures.ts'
import { showConfig } from './config-verbs.ts'

jest.mock('../client/api-options.ts', () => ({ clientOf: jest.fn() }))

test.each([
  ['is of an earlier release', () => Promise.reject(new NotFound('no such path: /api/v1/config'))],
  ['invalid path "../x"', async () => ({ files: { 'windrose.yaml': '', '../x': '' } })],
])('the response of a server is refused with "%s"', async (message, call) => {
  jest.mocked(clientOf).mockReturnValue({ call })
  await expect(showConfig({})).rejects.toThrow(message)
})
