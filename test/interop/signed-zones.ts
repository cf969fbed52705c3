import { createPublicKey } from 'node:crypto'
import { Algorithm, formatRdata, formatRr, Rtype } from '@windrose/dns'
import { dsRdata } from '../../packages/dnssec/src/ds-record.ts'
import type { KeyTimes } from '../../packages/dnssec/src/key-times.ts'
import { makeZoneKey, type ZoneKey } from '../../packages/dnssec/src/zone-key.ts'
import { signingOf } from '../../packages/dnssec/src/zone-signing.ts'
import { Fixture, type KeyPair, makeKey, nameOf } from '../../packages/nameserver/src/testing/fixture.ts'

/** A trust anchor for a resolver: the key of a zone. */
export interface Anchor {
  readonly apex: string
  /** The rdata of its DNSKEY record. */
  readonly dnskey: Uint8Array
}

const KEYS: Readonly<Record<string, KeyPair>> = {
  'example.org.': makeKey(),
  'other.test.': makeKey('ed25519'),
  'ten.test.': makeKey(),
}

const HOUR = 3600
const DAY = 24 * HOUR

/** A zone during a key rollover: the hours until each step, and the key in the parent's DS record. */
function replacing(apex: string, [activate, remove]: readonly [number, number], ds: 'old' | 'next') {
  const now = Date.now() / 1000
  const change = now + activate * HOUR
  const key = (times: KeyTimes): ZoneKey => makeZoneKey(nameOf(apex), Algorithm.ECDSAP256SHA256, times)
  const old = key({ Publish: 1, Activate: 1, Inactive: change, Delete: now + remove * HOUR })
  const next = key({ Publish: change - DAY, Activate: change })
  const { signer, records } = signingOf(nameOf(apex), [old, next], now)!
  const [first, ...others] = records
  const pair: KeyPair = { signer, publicKey: createPublicKey(next.privateKey), dnskey: first!.rdata }
  const text = `www A 192.0.2.1\n${others.map(formatRr).join('\n')}`
  return { apex, pair, text, anchor: { apex, dnskey: (ds === 'old' ? old : next).dnskey } }
}

/** Before, during and after a rollover. */
const REPLACING = [
  replacing('before.test.', [48, 240], 'old'),
  replacing('published.test.', [1, 240], 'old'),
  replacing('changed.test.', [-1, 239], 'old'),
  replacing('replaced.test.', [-1, 239], 'next'),
  replacing('after.test.', [-240, -1], 'next'),
]

/** A signed child zone, and the DS record for it in the parent. */
const CHILD_KEY = makeKey()
const CHILD = 'safe.example.org.'
const DS = formatRdata(Rtype.DS, dsRdata(nameOf(CHILD), { ...CHILD_KEY, ...CHILD_KEY.signer.zoneKeys[0]! }))

/** The address of the server for the child zones. */
export const CHILD_HOST = '127.0.0.4'

export const fixture = new Fixture({
  zones: {
    'example.org.': `
@ MX 10 mail
mail A 192.0.2.25
www  A 192.0.2.1
www  A 192.0.2.2
Mixed.Case TXT "text"
alias CNAME web
other CNAME www.other.test.
*.wild TXT "text"
*.wcname CNAME web
a.b.ent A 192.0.2.3
old DNAME new
x.new A 192.0.2.4
svc HTTPS 1 . alpn=h2
web HTTPS 1 . alpn=h2
sub NS ns.sub
ns.sub A ${CHILD_HOST}
safe NS ns.safe
ns.safe A ${CHILD_HOST}
safe DS ${DS}
`,
    'other.test.': 'www A 192.0.2.7\nwww AAAA 2001:db8::7',
    // Ten names, including the apex.
    'ten.test.': ['3', '6', 'c', 'f', 'i', 'l', 'o', 'r', 'u'].map((name) => `${name} A 192.0.2.1`).join('\n'),
    ...Object.fromEntries(REPLACING.map(({ apex, text }) => [apex, text])),
  },
  steer: {
    'example.org.': 'web',
    'web.example.org.': 'web',
    '*.app.example.org.': 'web',
    'four.example.org.': 'four',
    'cdn.example.org.': 'cdn',
    'flat.example.org.': 'flat',
    'other.test.': 'flat',
    'who.example.org.': 'whoami',
    '_acme-challenge.example.org.': 'acme',
    '_acme-challenge.www.example.org.': 'acme',
  },
  challenges: { '_acme-challenge.example.org.': ['one', 'two'] },
  services: {
    web: { pools: { fra: ['203.0.113.1', '203.0.113.2', '2001:db8:1::1'] }, ttl: { max: 30, min: 5 } },
    four: { pools: { fra: ['203.0.113.4'] } },
    cdn: { pools: { fra: ['www.example.org.'] } },
    flat: { pools: { fra: ['www.example.org. alias'] } },
  },
  signed: { ...KEYS, ...Object.fromEntries(REPLACING.map(({ apex, pair }) => [apex, pair])) },
})

export const childFixture = new Fixture({
  zones: { [CHILD]: 'www A 192.0.2.8', 'sub.example.org.': 'www A 192.0.2.9' },
  signed: { [CHILD]: CHILD_KEY },
})

export const ANCHORS: readonly Anchor[] = [
  ...Object.entries(KEYS).map(([apex, { dnskey }]) => ({ apex, dnskey })),
  ...REPLACING.map(({ anchor }) => anchor),
]

/** A query for every kind of answer, as `NAME TYPE`. */
export const QUESTIONS = `
example.org SOA
example.org DNSKEY
example.org MX
example.org A
www.example.org A
wWw.eXample.org A
mixed.case.example.org TXT
other.example.org AAAA
other.example.org MX
web.example.org A
web.example.org AAAA
web.example.org TXT
web.example.org HTTPS
svc.example.org HTTPS
four.example.org AAAA
four.example.org TXT
cdn.example.org A
cdn.example.org TXT
flat.example.org A
flat.example.org AAAA
other.test A
other.test AAAA
who.example.org TXT
who.example.org A
who.example.org AAAA
_acme-challenge.example.org TXT
_acme-challenge.example.org A
_acme-challenge.www.example.org TXT
_acme-challenge.www.example.org MX
alias.example.org A
alias.example.org TXT
x.wild.example.org TXT
x.wild.example.org A
a.b.wild.example.org TXT
x.wcname.example.org A
x.app.example.org A
X.aPP.example.org A
x.app.example.org TXT
x.old.example.org A
y.old.example.org A
www.example.org TXT
b.ent.example.org A
ent.example.org A
nope.example.org A
x.y.nope.example.org A
sub.example.org DS
safe.example.org DS
www.example.org NSEC
www.before.test A
www.published.test A
www.changed.test A
www.replaced.test A
www.after.test A
after.test DNSKEY
`
  .trim()
  .split('\n')
