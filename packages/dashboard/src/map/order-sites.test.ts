import type { SiteBody } from '@windrose/api'
import { orderSites } from './order-sites.ts'

test('sites that are down, drained or nearly full come first, then those with most traffic where there are many', () => {
  const site = (name: string, { down = 0, drained = 0, value = 1 }): SiteBody =>
    ({ name, endpoints: { total: 4, down, drained }, load: { value, limit: 10 } }) as unknown as SiteBody
  const sites = [
    site('a', {}),
    site('full', { value: 9 }),
    site('drained', { drained: 4 }),
    site('down', { down: 4 }),
    site('b', {}),
  ]
  const shares = new Map([['b', 0.5]])
  const names = (of: readonly SiteBody[]): readonly string[] => orderSites(of, shares).map(({ name }) => name)
  expect(names(sites)).toEqual(['down', 'drained', 'full', 'a', 'b'])
  const many = [...sites, ...['c', 'd', 'e', 'f'].map((name) => site(name, {}))]
  expect(names(many).slice(0, 5)).toEqual(['down', 'drained', 'full', 'b', 'a'])
})
