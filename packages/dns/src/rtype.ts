/** RR types by mnemonic: IANA's registry "Resource Record (RR) TYPEs", all that are not reserved. */
export const Rtype = {
  A: 1,
  NS: 2,
  MD: 3,
  MF: 4,
  CNAME: 5,
  SOA: 6,
  MB: 7,
  MG: 8,
  MR: 9,
  NULL: 10,
  WKS: 11,
  PTR: 12,
  HINFO: 13,
  MINFO: 14,
  MX: 15,
  TXT: 16,
  RP: 17,
  AFSDB: 18,
  X25: 19,
  ISDN: 20,
  RT: 21,
  NSAP: 22,
  'NSAP-PTR': 23,
  SIG: 24,
  KEY: 25,
  PX: 26,
  GPOS: 27,
  AAAA: 28,
  LOC: 29,
  NXT: 30,
  EID: 31,
  NIMLOC: 32,
  SRV: 33,
  ATMA: 34,
  NAPTR: 35,
  KX: 36,
  CERT: 37,
  A6: 38,
  DNAME: 39,
  SINK: 40,
  OPT: 41,
  APL: 42,
  DS: 43,
  SSHFP: 44,
  IPSECKEY: 45,
  RRSIG: 46,
  NSEC: 47,
  DNSKEY: 48,
  DHCID: 49,
  NSEC3: 50,
  NSEC3PARAM: 51,
  TLSA: 52,
  SMIMEA: 53,
  HIP: 55,
  NINFO: 56,
  RKEY: 57,
  TALINK: 58,
  CDS: 59,
  CDNSKEY: 60,
  OPENPGPKEY: 61,
  CSYNC: 62,
  ZONEMD: 63,
  SVCB: 64,
  HTTPS: 65,
  DSYNC: 66,
  HHIT: 67,
  BRID: 68,
  SPF: 99,
  UINFO: 100,
  UID: 101,
  GID: 102,
  UNSPEC: 103,
  NID: 104,
  L32: 105,
  L64: 106,
  LP: 107,
  EUI48: 108,
  EUI64: 109,
  NXNAME: 128,
  TKEY: 249,
  TSIG: 250,
  IXFR: 251,
  AXFR: 252,
  MAILB: 253,
  MAILA: 254,
  ANY: 255,
  URI: 256,
  CAA: 257,
  AVC: 258,
  DOA: 259,
  AMTRELAY: 260,
  RESINFO: 261,
  WALLET: 262,
  CLA: 263,
  IPN: 264,
  TA: 32768,
  DLV: 32769,
} as const

/** The mnemonic of a type, or `TYPE123` where there is none (RFC 3597 section 5). */
export function formatRtype(rtype: number): string {
  return MNEMONICS.get(rtype) ?? `TYPE${rtype}`
}

/** The type that a mnemonic or `TYPE123` names, in any case; undefined when it names none. */
export function rtypeOf(text: string): number | undefined {
  const upper = NUMBERS.has(text) ? text : text.toUpperCase()
  const known = NUMBERS.get(upper)
  if (known !== undefined) return known
  const digits = /^TYPE(0|[1-9][0-9]{0,4})$/.exec(upper)?.[1]
  return digits !== undefined && Number(digits) <= 0xffff ? Number(digits) : undefined
}

/**
 * Whether a type exists only in messages, so that no zone can hold it: OPT and 128 to 255 (RFC 6895 section 3.1), and 0, which is reserved.
 */
export function isMetaRtype(rtype: number): boolean {
  return rtype === 0 || rtype === Rtype.OPT || (rtype >= 128 && rtype <= 255)
}

/** Every mnemonic, for suggestions. */
export const RTYPE_MNEMONICS: readonly string[] = Object.keys(Rtype)

const NUMBERS: ReadonlyMap<string, number> = new Map(Object.entries(Rtype))
const MNEMONICS: ReadonlyMap<number, string> = new Map(
  Object.entries(Rtype).map(([mnemonic, rtype]) => [rtype, mnemonic]),
)
