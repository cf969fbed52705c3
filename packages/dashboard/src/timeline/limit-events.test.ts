import { limitEvents } from './limit-events.ts'

test("a team's events are those of its services and sites, its own rollouts, and the platform's", () => {
  const load = (by, revision, team) => ({ kind: 'configuration', by, revision, team, error: null })
  const override = (kind, target) => ({ kind: 'override', override: { kind, target } })
  const problem = (subject, kind = 'service_unhealthy') => ({ kind: 'problem', problem: kind, subject })
  const own = [
    ...[load('ci', 'a', 'shop'), load('', 'a'), load('root', 'b')],
    ...[override('site', 'site:fra'), override('pool', 'cart/fra'), override('service', 'service:c*')],
    ...[problem('cart over IPv6'), problem('shop', 'team_overruled')],
  ]
  const others = [
    ...[load('ci', 'c', 'mail'), load('', 'c'), override('site', 'site:sin'), override('pool', 'web/fra')],
    ...[problem('web'), problem('mail', 'team_overruled')],
  ]
  const sites = [
    { name: 'fra', endpoints: { total: 1 } },
    { name: 'sin', endpoints: { total: 0 } },
  ]
  const events = {
    actions: [...own, ...others],
    transitions: [{ endpoint: 'cart/fra/192.0.2.1' }, { endpoint: 'web/fra/192.0.2.2' }],
    sources: [{ service: 'cart' }, { service: 'web' }],
  }
  expect(limitEvents({ team: 'shop', services: [{ name: 'cart' }], sites }, events)).toEqual({
    actions: own,
    transitions: [events.transitions[0]],
    sources: [events.sources[0]],
  })
})
