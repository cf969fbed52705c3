import fc from 'fast-check'
import { readRedisUrl, withoutPassword } from './store-access.ts'

describe('the URL of a store', () => {
  test.each([
    ['redis://db.example', { kind: 'single', hosts: [{ host: 'db.example', port: 6379 }], db: 0, isTls: false }],
    ['rediss://db.example:7000/3', { hosts: [{ host: 'db.example', port: 7000 }], db: 3, isTls: true }],
    ['redis://[::1]:7000', { hosts: [{ host: '::1', port: 7000 }], username: undefined, password: undefined }],
    ['redis://eu:s%40cret@h', { username: 'eu', password: 's@cret' }],
    ['redis://:secret@h', { username: undefined, password: 'secret' }],
    ['redis://eu@h', { username: 'eu', password: undefined }],
    ['redis://eu:a:b/c@d@h:7000', { hosts: [{ host: 'h', port: 7000 }], username: 'eu', password: 'a:b/c@d' }],
    [
      'redis+sentinel://a:26379,b:26380/main',
      { kind: 'sentinel', hosts: [{ host: 'a' }, { host: 'b' }], master: 'main' },
    ],
    ['rediss+cluster://a:1,b:2', { kind: 'cluster', hosts: [{ port: 1 }, { port: 2 }], isTls: true }],
  ])('%s is read', (text, value) => {
    expect(readRedisUrl(text)).toMatchObject(value)
  })

  test.each([
    ['http://h', 'invalid URL "http://h": expected redis://HOST:PORT or rediss://'],
    ['redis//u:secret@h', 'invalid URL "redis//u:***@h": expected redis://HOST:PORT or rediss://'],
    ['redis://u:sec@ret@', 'invalid URL "redis://u:***@": expected redis://HOST:PORT or rediss://'],
    ['redis://h:99999', 'invalid address "h:99999": expected HOST:PORT'],
    ['redis://a,b', 'several hosts need redis+sentinel:// or redis+cluster://'],
    ['redis+sentinel://a:1', 'missing name of the master: redis+sentinel://HOST:PORT/MASTER'],
    ['redis://h/zero', 'invalid database "zero": expected a number'],
  ])('%s is refused: %s', (text, problem) => {
    expect(readRedisUrl(text)).toEqual({ problem })
  })

  test('the URL of a store is never shown with its password, whatever is wrong with it', async () => {
    const anyPassword = fc.string({ minLength: 8, unit: fc.constantFrom(...'SECRETxyz:/@%#? ') })
    await fc.assert(
      fc.property(anyPassword, fc.constantFrom('h', 'h:0', 'a,b', '', '[::1', 'h/x/y'), (password, place) => {
        const url = `redis://user:${password}@${place}`
        const read = readRedisUrl(url)
        if ('problem' in read) expect(read.problem).not.toContain(password)
        expect(withoutPassword(url)).toBe(`redis://user:***@${place}`)
      }),
    )
  })
})
