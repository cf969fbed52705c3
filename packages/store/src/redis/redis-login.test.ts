import { realDisk } from '@windrose/system'
import { readRedisLogin } from './redis-login.ts'

test.each([
  [{ url: 'rediss://redis.example.com' }, { servername: 'redis.example.com' }],
  [{ url: 'rediss://redis.example.com', serverName: 'other' }, { servername: 'other' }],
  [{ url: 'rediss://192.0.2.1' }, {}],
  [{ url: 'redis://redis.example.com' }, undefined],
])('TLS for %j names the host, unless that is an address', async (access, tls) => {
  expect((await readRedisLogin(realDisk, access)).tls).toEqual(tls)
})

test('Sentinels have the port 26379 by default, and stores 6379', async () => {
  const ports = ['redis+sentinel://a/main', 'redis://a', 'redis+cluster://a'].map(
    async (url) => (await readRedisLogin(realDisk, { url })).hosts[0].port,
  )
  expect(await Promise.all(ports)).toEqual([26_379, 6379, 6379])
})
