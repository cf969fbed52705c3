import fc from 'fast-check'
import { formatOverrideTarget, parseOverrideTarget } from './overrides.ts'

const name = fc.oneof(fc.stringMatching(/^[\w*][\w.*-]{0,8}$/), fc.constantFrom('site', 'service', 'team'))
const endpoint = fc.oneof(
  name,
  fc.ipV6(),
  fc.ipV4().map((address) => `lb.example.net./${address}`),
)
const targetOf = (kind, parts) => fc.record({ kind: fc.constant(kind), ...parts })
const anyTarget = fc.oneof(
  targetOf('site', { site: name }),
  targetOf('team', { team: name, site: name }),
  targetOf('service', { service: name }),
  targetOf('pool', { service: name, site: name }),
  targetOf('endpoint', { service: name, site: name, endpoint }),
)

test('any target is parsed as it was formatted', async () => {
  await fc.assert(
    fc.property(anyTarget, (target) => {
      expect(parseOverrideTarget(formatOverrideTarget(target))).toEqual({ ...target })
    }),
  )
})
