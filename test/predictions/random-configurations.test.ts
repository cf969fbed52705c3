import { RandomStream } from '@windrose/simulator/random-stream'
import { KEYS, RandomConfigurations } from './random-configurations.ts'
import { drawSkeleton } from './words.ts'
import { ZONE } from './world.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

/** Has what some keys need before they can be set. */
function drawStart(key) {
  const skeleton = drawSkeleton(new RandomStream('start'))
  const web = { ...skeleton.services.web, pools: { fra: ['10.1.0.1'] } }
  const capacity = {
    value: 100,
    source: { check: 'up', ...(/source\.(header|json)/.test(key) ? {} : { metric: 'load' }) },
  }
  return {
    ...skeleton,
    sites: { ...skeleton.sites, fra: { ...skeleton.sites.fra, capacity } },
    checks: { ...skeleton.checks, ...(key.startsWith('checks.') && CHECKS) },
    services: { ...skeleton.services, web },
    ...(key.endsWith('updates.templates') && { zones: { [ZONE]: { ...skeleton.zones[ZONE], ...UPDATED } } }),
    health: { vantages: { fra: {} }, signing_key: 'fleet.key' },
    guarantees: [{ service: 'web', survives: 1 }],
  }
}

const UPDATED = { templates: { '*.apps': 'web' }, updates: [{ tsig: 'tsig.key', site: 'fra' }] }

const CHECKS = {
  tcp: { type: 'tcp', port: 80 },
  dns: { type: 'dns', qname: 'example.org' },
  grpc: { type: 'grpc', port: 80 },
  redis: { type: 'redis' },
  postgres: { type: 'postgres' },
  command: { type: 'command', command: ['run'] },
  push: { type: 'push', ttl: '1m' },
}

test('random configurations reach every key of the schema; a key that fails here needs a row in words.ts', async () => {
  const missed = []
  for (const key of KEYS.filter((outer) => !KEYS.some((inner) => inner.startsWith(`${outer}.`)))) {
    if ((await configurations.change(new RandomStream(key), drawStart(key), key, 300)) === undefined) missed.push(key)
  }
  expect(missed).toEqual([])
})
