import { UNBOUND } from '../company/machines.ts'
import { RESOLVER, startUnbound } from './lab/internet.ts'
import { testHowTo } from './lab/page.ts'

const QUERIES = 1500

testHowTo('canary', async (lab, page) => {
  const operator = lab.on('operator')
  await lab.add('resolver', UNBOUND)
  await startUnbound(lab, { address: UNBOUND, zone: 'gslb.example.com' })

  /** The share of users whose first address is the canary. */
  async function shareBehind(resolver: string, step: number): Promise<number> {
    const names = Array.from({ length: QUERIES }, (_, i) => `${step}-${i}.users.gslb.example.com.`)
    operator.write('names', `${names.join('\n')}\n`)
    const records = await operator.run(`dig @${resolver} +noall +answer +tries=5 -f names`)
    const first = new Map(
      [...records.matchAll(/^(\S+)\s.*\sA\s+(\S+)$/gm)].reverse().map(([, name, address]) => [name, address]),
    )
    expect(first.size).toBe(QUERIES)
    return [...first.values()].filter((address) => address === '192.0.2.20').length / QUERIES
  }

  for (const percent of [5, 25, 100]) {
    await page.upTo(`canary ${percent} %`)
    // A resolver asks once for each name, so every name is a new user.
    operator.merge('gslb/gslb.yaml', { zones: { 'gslb.example.com': { steer: { '*.users': 'web' } } } })
    expect(await page.through(`canary ${percent} %`)).not.toContain('warning')
    const share = percent / 100
    // Chance exceeds six standard deviations once in hundreds of millions of runs.
    const tolerance = 6 * Math.sqrt((share * (1 - share)) / QUERIES)
    for (const resolver of [RESOLVER, UNBOUND]) {
      const found = await shareBehind(resolver, percent)
      expect(Math.abs(found - share)).toBeLessThanOrEqual(tolerance)
    }
    if (percent !== 25) continue
    await page.through('windrose drain')
    const asked =
      'for i in {1..50}; do dig @192.0.2.53 +short www.gslb.example.com +subnet=81.2.69.0/24; done | sort -u'
    expect(await operator.run(asked)).toBe('192.0.2.10')
  }
})
