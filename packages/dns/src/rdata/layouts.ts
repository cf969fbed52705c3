import { Rtype } from '../rtype.ts'
import { addressPrefixList, ipv4, ipv6, relay, relayType } from './address-fields.ts'
import { digest, type Field, matching } from './field.ts'
import { atma, eui, hashedOwner, hostIdentity, locator64, nsap, salt, u64 } from './identifier-fields.ts'
import { location } from './location.ts'
import { name, plainName } from './name-fields.ts'
import {
  algorithm,
  certificateType,
  digestType,
  keyFlags,
  keyProtocol,
  notifyScheme,
  nsec3Hash,
  period,
  rtype,
  timestamp,
  u8,
  u16,
  u32,
} from './number-fields.ts'
import { a6, oldTypeBitmap, wellKnownServices } from './obsolete-fields.ts'
import { base64, base64OrDash, hex, optional } from './octet-fields.ts'
import { longString, string, strings, tag } from './string-fields.ts'
import { svcParams } from './svc-params.ts'
import { typeBitmap } from './type-bitmap.ts'

const dnskey: readonly Field[] = [keyFlags, keyProtocol, algorithm, base64('public key')]
const ds: readonly Field[] = [
  u16('key tag'),
  algorithm,
  digestType,
  digest('digest', hex('digest'), { 1: 20, 2: 32, 4: 48 }),
]
const fingerprint: Field = digest('fingerprint', optional(hex('fingerprint')), { 1: 20, 2: 32 })
const rrsig: readonly Field[] = [
  rtype,
  algorithm,
  u8('labels'),
  period('original TTL'),
  timestamp('expiration'),
  timestamp('inception'),
  u16('key tag'),
  name,
  base64('signature'),
]
const nsec3: readonly Field[] = [nsec3Hash, u8('flags'), u16('iterations'), salt]
const tlsa: readonly Field[] = [u8('usage'), u8('selector'), u8('matching type'), hex('certificate data')]
const svcb: readonly Field[] = [u16('priority'), plainName, svcParams]
/** The regular expression of NAPTR: empty, or a substitution expression of RFC 3402 section 3.2. */
const regexp: Field = matching(
  'regular expression',
  string,
  /^(?:([^0-9\\i])(?:\\.|(?!\1)[^\\])*\1(?:\\.|(?!\1)[^\\])*\1i*)?$/s,
  'one such as "!^.*$!sip:info@example.com!"',
)

/**
 * The rdata fields of each type, in order. Types that are not listed are plain octets (RFC 3597): NULL, UINFO, UID, GID and
 * UNSPEC have no other format.
 */
const LAYOUTS: Readonly<Record<number, readonly Field[]>> = {
  [Rtype.A]: [ipv4], // RFC 1035 from here to TXT
  [Rtype.NS]: [name],
  [Rtype.MD]: [name],
  [Rtype.MF]: [name],
  [Rtype.CNAME]: [name],
  [Rtype.SOA]: [name, name, u32('serial'), period('refresh'), period('retry'), period('expire'), period('minimum')],
  [Rtype.MB]: [name],
  [Rtype.MG]: [name],
  [Rtype.MR]: [name],
  [Rtype.WKS]: [ipv4, wellKnownServices],
  [Rtype.PTR]: [name],
  [Rtype.HINFO]: [string, string],
  [Rtype.MINFO]: [name, name],
  [Rtype.MX]: [u16('preference'), name],
  [Rtype.TXT]: [strings],
  [Rtype.RP]: [name, name], // RFC 1183
  [Rtype.AFSDB]: [u16('subtype'), name], // RFC 1183
  [Rtype.X25]: [matching('address', string, /^[0-9]{4,}$/, 'at least four digits')], // RFC 1183
  [Rtype.ISDN]: [strings], // RFC 1183
  [Rtype.RT]: [u16('preference'), name], // RFC 1183
  [Rtype.NSAP]: [nsap], // RFC 1706
  [Rtype['NSAP-PTR']]: [name], // RFC 1348
  [Rtype.SIG]: rrsig, // RFC 2535
  [Rtype.KEY]: [keyFlags, keyProtocol, algorithm, optional(base64('public key'))], // RFC 2535
  [Rtype.PX]: [u16('preference'), name, name], // RFC 2163
  [Rtype.GPOS]: [string, string, string], // RFC 1712
  [Rtype.AAAA]: [ipv6], // RFC 3596
  [Rtype.LOC]: [location], // RFC 1876
  [Rtype.NXT]: [name, oldTypeBitmap], // RFC 2535
  [Rtype.EID]: [hex('endpoint identifier')], // of Patton's draft on Nimrod, as the next one
  [Rtype.NIMLOC]: [hex('locator')],
  [Rtype.SRV]: [u16('priority'), u16('weight'), u16('port'), name], // RFC 2782
  [Rtype.ATMA]: [atma],
  [Rtype.NAPTR]: [u16('order'), u16('preference'), string, string, regexp, name], // RFC 3403
  [Rtype.KX]: [u16('preference'), name], // RFC 2230
  [Rtype.CERT]: [certificateType, u16('key tag'), algorithm, base64('certificate')], // RFC 4398
  [Rtype.A6]: [a6], // RFC 2874
  [Rtype.DNAME]: [name], // RFC 6672
  [Rtype.SINK]: [u8('meaning'), u8('coding'), u8('subcoding'), base64('data')], // of Eastlake's draft on the kitchen sink
  [Rtype.APL]: [addressPrefixList], // RFC 3123
  [Rtype.DS]: ds, // RFC 4034
  [Rtype.SSHFP]: [u8('algorithm'), u8('fingerprint type'), fingerprint], // RFC 4255
  [Rtype.IPSECKEY]: [u8('precedence'), u8('gateway type'), u8('algorithm'), relay, optional(base64('public key'))], // RFC 4025
  [Rtype.RRSIG]: rrsig, // RFC 4034
  [Rtype.NSEC]: [plainName, typeBitmap], // RFC 4034
  [Rtype.DNSKEY]: dnskey, // RFC 4034
  [Rtype.DHCID]: [base64('digest')], // RFC 4701
  [Rtype.NSEC3]: [...nsec3, hashedOwner, typeBitmap], // RFC 5155
  [Rtype.NSEC3PARAM]: nsec3, // RFC 5155
  [Rtype.TLSA]: tlsa, // RFC 6698
  [Rtype.SMIMEA]: tlsa, // RFC 8162
  [Rtype.HIP]: [hostIdentity], // RFC 8005
  [Rtype.NINFO]: [strings], // IANA has the templates of this one and the next two
  [Rtype.RKEY]: dnskey,
  [Rtype.TALINK]: [plainName, plainName],
  [Rtype.CDS]: ds, // RFC 7344
  [Rtype.CDNSKEY]: dnskey, // RFC 7344
  [Rtype.OPENPGPKEY]: [base64('key')], // RFC 7929
  [Rtype.CSYNC]: [u32('serial'), u16('flags'), typeBitmap], // RFC 7477
  [Rtype.ZONEMD]: [
    u32('serial'),
    u8('scheme'),
    u8('hash algorithm'),
    digest('digest', hex('digest'), { 1: 48, 2: 64 }),
  ], // RFC 8976
  [Rtype.SVCB]: svcb, // RFC 9460
  [Rtype.HTTPS]: svcb, // RFC 9460
  [Rtype.DSYNC]: [rtype, notifyScheme, u16('port'), plainName], // RFC 9859
  [Rtype.HHIT]: [base64('host identity')], // RFC 9886
  [Rtype.BRID]: [base64('broadcast identity')], // RFC 9886
  [Rtype.SPF]: [strings], // RFC 7208, obsolete but still in zones
  [Rtype.NID]: [u16('preference'), locator64], // RFC 6742 from here to LP
  [Rtype.L32]: [u16('preference'), ipv4],
  [Rtype.L64]: [u16('preference'), locator64],
  [Rtype.LP]: [u16('preference'), plainName],
  [Rtype.EUI48]: [eui(6)], // RFC 7043
  [Rtype.EUI64]: [eui(8)], // RFC 7043
  [Rtype.URI]: [u16('priority'), u16('weight'), longString('a target')], // RFC 7553
  [Rtype.CAA]: [u8('flags'), tag, longString('a value')], // RFC 8659
  [Rtype.AVC]: [strings], // IANA has the template
  [Rtype.DOA]: [u32('enterprise'), u32('type'), u8('location'), string, base64OrDash], // of Durand's draft
  [Rtype.AMTRELAY]: [u8('precedence'), relayType, relay], // RFC 8777
  [Rtype.RESINFO]: [strings], // RFC 9606
  [Rtype.WALLET]: [strings], // IANA has the templates of this one and the next two
  [Rtype.CLA]: [strings],
  [Rtype.IPN]: [u64],
  [Rtype.TA]: ds,
  [Rtype.DLV]: ds, // RFC 4431
}

/** The rdata fields of a type; undefined for a type whose rdata is treated as plain octets. */
export function rdataLayout(rtype: number): readonly Field[] | undefined {
  return LAYOUTS[rtype]
}
