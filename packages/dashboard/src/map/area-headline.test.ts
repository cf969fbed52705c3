import type { AreaExplanationBody } from '@windrose/api'
import { areaHeadline, partsOf } from './area-headline.ts'

const part = (site: string, ipv4: number, client: string) => ({
  shares: { ipv4, ipv6: 0 },
  explanation: {
    question: { client },
    names: [
      {
        service: 'web',
        clientClass: { sites: ['fra', 'iad'] },
        decision: {
          ttl: 30,
          variants: [{ share: 1, endpoints: [`web/${site}/192.0.2.1`] }],
          leftOut: site === 'fra' ? [] : [{ endpoint: 'web/fra/192.0.2.2', reason: 'down', state: 'down' }],
        },
      },
    ],
  },
})
const area = (...classes: object[]): AreaExplanationBody =>
  ({
    question: { name: 'www.example.org.', type: 'A', client: 'country:DE' },
    classes,
  }) as unknown as AreaExplanationBody

test('a country is explained by where most of its clients go, and by the reason if all get the same', () => {
  const heading = (...classes: object[]): string => areaHeadline(area(...classes), String).heading
  expect(heading(part('iad', 1, '192.0.2.0/24'))).toBe('Clients in Germany get iad, because fra is down.')
  const mixed = [part('fra', 0.45, '1.0.0.0/24'), part('iad', 0.25, '2.0.0.0/24'), part('fra', 0.3, '3.0.0.0/24')]
  expect(heading(...mixed)).toBe('Three quarters of client networks in Germany get fra.')
  expect(partsOf(area(...mixed))).toEqual([
    { share: 0.75, sites: ['fra'], example: '1.0.0.0/24' },
    { share: 0.25, sites: ['iad'], example: '2.0.0.0/24' },
  ])
  expect(heading()).toBe('The geo database has no networks in Germany.')
})
