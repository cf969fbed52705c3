import { CHECK_DEFAULTS, makeProbeTarget } from '@windrose/health'
import { TargetPublisher } from '../../../fleet/src/replication/keyed/wanted-targets.ts'
import { SourceTargets } from './source-targets.ts'

test('an agent learns the owner of a target, and each change of it', () => {
  const parts = new Map()
  const publisher = new TargetPublisher({
    publishPart: (name, body) => void parts.set(name, { body: JSON.parse(JSON.stringify(body)) }),
  })
  const targets = new SourceTargets()
  const target = makeProbeTarget('192.0.2.1', 'ipv4', {
    ...CHECK_DEFAULTS,
    name: 'tcp',
    type: 'tcp',
    port: 80,
    timeoutMs: 1000,
  })
  for (const more of [{ owner: 'shop' }, { owner: 'mail' }, {}, { owner: 'shop', pool: 'a' }]) {
    const placed = { ...target, site: 'fra', ...more }
    publisher.change([placed], [])
    expect(targets.read([{ key: 'ns1', start: 1, parts, versions: parts }]).added).toEqual([placed])
  }
})

test('of two targets with one id, the one with names to ask for is probed, in any order of the servers', () => {
  const check = { ...CHECK_DEFAULTS, name: 'web', type: 'https', port: 443, timeoutMs: 1000 }
  const [plain, named] = [check, { ...check, impliedHosts: ['www.example.org'] }].map((variant) =>
    makeProbeTarget('192.0.2.1', 'ipv4', variant),
  )
  const serverWith = (target, i) => {
    const parts = new Map()
    new TargetPublisher({
      publishPart: (name, body) => void parts.set(name, { body: JSON.parse(JSON.stringify(body)) }),
    }).change([target], [])
    return { key: `ns${i}`, start: 1, parts, versions: parts }
  }
  for (const order of [
    [plain, named],
    [named, plain],
  ])
    expect(new SourceTargets().read(order.map(serverWith)).added).toEqual([named])
})
