import { explainHeadline } from './explain-headline.ts'
import { withCountry } from './read-client.ts'

const idOf = (site) => `web/${site}/192.0.2.1`

/** A failover from iad to fra that answers with these sites. */
function explained(sites, { down = [], drained = [], ground = 'up', ...more } = {}) {
  const leftOut = ['iad', 'fra']
    .filter((site) => !sites.includes(site))
    .map((site) => ({
      endpoint: idOf(site),
      reason: 'it is in tier 2',
      ...(drained.includes(site) && { state: 'drained' }),
    }))
  const decision = {
    ttl: 30,
    ground,
    variants: sites.map((site) => ({ share: 1 / sites.length, endpoints: [idOf(site)] })),
    leftOut,
  }
  const names = [{ service: 'web', decision, usualSites: ['iad'], down: down.map(idOf), ...more }]
  return { names, response: { rcode: 'NOERROR' }, place: null }
}

const undecided = (type, kind) => ({ question: { type }, names: [{ kind }], response: { rcode: 'NOERROR' } })

test.each([
  [explained(['iad']), 'This client gets iad.'],
  [explained(['iad'], { down: ['fra'] }), 'This client gets iad.'],
  [explained(['fra'], { down: ['iad'] }), 'This client gets fra, because iad is down.'],
  [explained(['fra'], { drained: ['iad'] }), 'This client gets fra, because iad is drained.'],
  [explained(['iad'], { down: ['iad', 'fra'] }), 'This client gets iad, which is down: no site is healthy.'],
  [
    explained(['iad'], { down: ['fra'], ground: 'drained' }),
    'This client gets iad, which is drained: no other site is healthy.',
  ],
  [explained(['iad', 'fra'], { picked: { endpoints: [idOf('fra')] } }), 'This client gets fra.'],
  [
    { ...explained([]), names: [{ hints: [...explained([]).names, ...explained(['iad']).names] }] },
    'This client gets iad.',
  ],
  [undecided('A', 'rrset'), 'This name is not steered.'],
  [undecided('TXT', 'rrset'), 'TXT records are not steered.'],
  [undecided('TXT', 'nodata'), 'This name has no TXT record.'],
  [undecided('HTTPS', 'rrset'), 'The HTTPS records of this name have no steered addresses.'],
  [undecided('TXT', 'whoami'), 'This name tells each client how windrose sees it.'],
  [{ names: [], response: { rcode: 'NXDOMAIN' } }, 'This name does not exist.'],
  [{ names: [], response: { rcode: 'REFUSED' } }, "This name is in none of the server's zones."],
])('the headline of an explanation says what the client gets, and why: %#', (body, heading) => {
  expect(explainHeadline(body).heading).toBe(heading)
})

test('a country is explained by where most of its clients go, and by the reason if all get the same', () => {
  const classes = [{ explanation: explained(['fra'], { down: ['iad'] }) }]
  const heading = (more) => explainHeadline({ question: { client: 'country:DE' }, classes, ...more }).heading
  expect(heading({ parts: [{ share: 1, sites: ['fra'] }] })).toBe('Clients in Germany get fra, because iad is down.')
  const parts = [
    { share: 0.75, sites: ['fra'] },
    { share: 0.25, sites: ['iad'] },
  ]
  expect(heading({ parts })).toBe('Three quarters of client networks in Germany get fra.')
  expect(heading({ classes: [], parts: [] })).toBe('The geo database has no networks in Germany.')
})

test.each([
  ['de', 'country:DE'],
  ['germany', 'country:DE'],
  ['United Kingdom', 'country:GB'],
  ['UK', 'country:GB'],
  ['usa', 'country:US'],
  ['Turkey', 'country:TR'],
  ['turkiye', 'country:TR'],
  ['Atlantis', 'Atlantis'],
  ['asn:64500', 'asn:64500'],
])('the client %j is sent as %j', (text, sent) => {
  expect(withCountry(text)).toBe(sent)
})
