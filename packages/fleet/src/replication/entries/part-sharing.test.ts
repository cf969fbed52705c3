import { SharedParts } from './part-sharing.ts'

function open(options = {}) {
  const replicator = { received: new Map(), publishPart: jest.fn() }
  const parts = new SharedParts(replicator)
  const read = jest.fn((body) => ({ read: body }))
  const received = []
  const part = parts.share('page', { read, onReceived: (body, { key }) => received.push([key, body]), ...options })
  const write = (key, body, name = 'page') =>
    replicator.received.set(key, { key, kind: key.split(':')[0], parts: new Map([[name, { body }]]) })
  return { parts, part, read, received, write, replicator }
}

test('each body of a server is read once and delivered once, however often it is asked for', () => {
  const { parts, part, read, received, write } = open()
  for (const body of [1, 2]) {
    write('server:a/a', body)
    expect(part.of('server:a/a')).toBe(part.all()[0].body)
    parts.step()
    parts.step()
  }
  expect(received).toEqual([1, 2].map((body) => ['server:a/a', { read: body }]))
  expect(read).toHaveBeenCalledTimes(2)
})

test('an agent, an unknown server and a server with only other parts have no body', () => {
  const { parts, part, read, write } = open()
  write('agent:a/a', 1)
  write('server:b/b', 1, 'serials')
  parts.step()
  for (const key of ['agent:a/a', 'server:b/b', 'server:c/c']) expect(part.of(key)).toBeUndefined()
  expect(part.all()).toEqual([])
  expect(read).not.toHaveBeenCalled()
})

test('a body waits until its server is ready', () => {
  let isReady = false
  const { parts, received, write } = open({ isReady: () => isReady })
  write('server:a/a', 1)
  parts.step()
  expect(received).toEqual([])
  isReady = true
  parts.step()
  expect(received).toHaveLength(1)
})

test('the work of a step sees the bodies of that step, and what is published before a beat goes under the name of the part', () => {
  const { parts, part, received, write, replicator } = open()
  const counts = []
  parts.onStep(() => counts.push(received.length))
  parts.beforeBeat(() => part.publish({ counts }))
  write('server:a/a', 1)
  parts.step()
  expect(replicator.publishPart).not.toHaveBeenCalled()
  parts.prepareBeat()
  expect(replicator.publishPart.mock.calls).toEqual([['page', { counts: [1] }, false]])
})

test('an owner gets back its own part and no other, and is refused if it asks for that after the first beat', () => {
  const onRecalled = jest.fn()
  const { parts, read } = open({ onRecalled })
  parts.recall('serials', 1)
  parts.recall('page', 2)
  expect(onRecalled.mock.calls).toEqual([[{ read: 2 }]])
  parts.prepareBeat()
  expect(() => parts.share('told', { read })).not.toThrow()
  expect(() => parts.share('serials', { read, onRecalled })).toThrow('share it before the first beat')
})
