import { type ApiRequest, type CallOptions, createApiClient } from './client.ts'

function record() {
  const calls: { request: ApiRequest; options: CallOptions }[] = []
  const client = createApiClient(async (request, options) => {
    calls.push({ request, options })
    return { calls: calls.length }
  })
  return { client, calls }
}

test('the client escapes the parameters of a path, and puts the other fields of a DELETE into the query', async () => {
  const { client, calls } = record()
  await client.call('DELETE /api/v1/overrides/{target}', { target: 'web/fra?#$&', by: 'a&b=c', author: undefined })
  const path = '/api/v1/overrides/web%2Ffra%3F%23%24%26?by=a%26b%3Dc'
  expect(calls[0]!.request).toEqual({ method: 'DELETE', path })
})

test('the client puts the fields of a PUT that are not in the path into the body', async () => {
  const { client, calls } = record()
  await client.call('PUT /api/v1/sites/{site}/sources/{source}', { site: 'fra', source: 'k8s', lists: [] })
  expect(calls[0]!.request).toEqual({ method: 'PUT', path: '/api/v1/sites/fra/sources/k8s', body: { lists: [] } })
})

test('the client sends numbers and empty texts in the query of a GET', async () => {
  const { client, calls } = record()
  await client.call('GET /api/v1/transitions', { after: 0, from: '' })
  expect(calls[0]!.request).toEqual({ method: 'GET', path: '/api/v1/transitions?after=0&from=' })
})

test('a request without fields has neither a query nor a body', async () => {
  const { client, calls } = record()
  await client.call('POST /api/v1/reload')
  await client.call('GET /api/v1/status', { service: undefined })
  expect(calls.map(({ request }) => request)).toStrictEqual([
    { method: 'POST', path: '/api/v1/reload' },
    { method: 'GET', path: '/api/v1/status' },
  ])
})

test('the client passes the signal to the transport, and returns its response', async () => {
  const { client, calls } = record()
  const { signal } = new AbortController()
  expect(await client.call('GET /api/v1/zones', {}, { signal })).toEqual({ calls: 1 })
  expect(calls[0]!.options.signal).toBe(signal)
})
