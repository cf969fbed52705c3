import { readChallengeName } from '@windrose/config'
import { ROOT } from '@windrose/dns'
import { linkZones } from '@windrose/zone'
import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { findChallengeRefusal } from './refuse-challenge.ts'

const ZONE = `$TTL 300
@ SOA ns1 hostmaster 1 3600 900 604800 30
@ NS ns1
ns1 A 192.0.2.53
sub NS ns.example.net.
old A 192.0.2.1
_acme-challenge.old TXT "left from an earlier provider"
*.apps TXT "any"
`

async function refusalOf(acme, name) {
  const yaml = `zones: { example.org: { records: org.zone, acme: ${acme} } }`
  const { zones } = await readWritten({ 'windrose.yaml': yaml, 'org.zone': ZONE })
  return findChallengeRefusal(linkZones(zones), readChallengeName(name, ROOT))
}

test.each(['example.org', '*.example.org', 'NS1.example.org', '*.apps.example.org'])(
  '"**" allows a challenge for %s',
  async (name) => expect(await refusalOf('["**"]', name)).toBeUndefined(),
)

test.each([
  ['["**"]', 'example.com', 'example.com is not in a zone of this server'],
  ['["**"]', 'www.sub.example.org', 'www.sub.example.org is delegated'],
  ['["**"]', 'old.example.org', '_acme-challenge.old.example.org. has records in the zone file: remove them'],
  ['["**"]', 'new.example.org', 'new.example.org is not a name of its zone: give it a record'],
  ['["**"]', 'shop.apps.example.org', 'shop.apps.example.org is not a name of its zone'],
  ['["@"]', 'ns1.example.org', 'ns1.example.org is not listed under "acme" of its zone: add it there, or "**"'],
])('with %s, the refusal of %s names the cause', async (acme, name, sentence) => {
  expect(await refusalOf(acme, name)).toContain(sentence)
})
