import fc from 'fast-check'
import { decide } from '../decide.ts'
import { placedAt, scene } from '../testing/scenes.ts'
import type { Spread } from './fill-buckets.ts'
import { rememberedSpread } from './remembered-spread.ts'

test('decisions for the same service equal those of a service that was never asked, whatever changes in between', () => {
  const anyVerdicts = fc.array(fc.constantFrom('U', 'D', 'F', 'U r1', '~U'), { minLength: 5, maxLength: 5 })
  const changes = { answers: 2 }
  fc.assert(
    fc.property(fc.array(anyVerdicts, { minLength: 2, maxLength: 10 }), (steps) => {
      const { service } = scene({ fra: Array(5).fill('U'), iad: ['U'] }, changes)
      for (const fra of steps) {
        const fresh = scene({ fra, iad: ['U'] }, changes)
        const { variants, buckets } = decide(fresh.service, 'ipv4', placedAt(0), fresh.health)
        expect(decide(service, 'ipv4', placedAt(0), fresh.health)).toMatchObject({ variants, buckets })
      }
    }),
  )
})

test('the answers of a large pool are made once for all client classes, also while a part of it is down', () => {
  for (const first of ['U', 'D']) {
    const { service, health } = scene({ fra: [first, ...Array(299).fill('U')], iad: ['U'] })
    const [one, other] = [placedAt(0), placedAt(0, 1)].map((client) => decide(service, 'ipv4', client, health))
    expect(one!.variants.length).toBeGreaterThan(1)
    expect(other!.variants).toBe(one!.variants)
  }
})

test('each step in which endpoints of a pool return has its answers made once', () => {
  const candidates = scene({ fra: Array(5).fill('U') }).service.pools[0]!.endpoints
  let made = 0
  const make = (): Spread => ({ variants: [], buckets: new Uint8Array(++made) })
  for (let client = 0; client < 3; client++) {
    for (const left of [candidates, candidates.slice(1), candidates.slice(2), candidates.slice(3)]) {
      rememberedSpread({ draw: 'weighted', answers: 1, endpoints: left, candidates }, make)
    }
  }
  expect(made).toBe(4)
})
