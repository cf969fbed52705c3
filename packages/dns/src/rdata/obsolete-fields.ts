import { formatAddress, readAddress } from '@windrose/ip'
import type { Reader } from '../reader.ts'
import { formatRtype } from '../rtype.ts'
import type { Field } from './field.ts'
import { name } from './name-fields.ts'
import { readRtypes } from './type-bitmap.ts'

/** Fields of obsolete types that old zones still have. */

/** The protocol and the ports of WKS, RFC 1035 section 3.4.2: `TCP smtp 53`. */
export const wellKnownServices: Field = {
  parse: (reader, writer) => {
    writer.u8(reader.u8())
    writer.bytes(reader.take(Math.min(8192, reader.remaining)))
  },
  read: (words, writer) => {
    const protocol = PROTOCOLS[words.peek()?.text.toLowerCase() ?? '']
    if (protocol !== undefined) words.next('a protocol')
    writer.u8(protocol ?? words.number('protocol', 255))
    const ports: number[] = []
    while (!words.atEnd) {
      const known = SERVICES[words.peek()!.text.toLowerCase()]
      if (known !== undefined) words.next('a service')
      ports.push(known ?? words.number('service', 0xffff))
    }
    writer.bytes(bitsOf(ports))
  },
  format: (reader) => [reader.u8(), ...numbersOf(reader)].join(' '),
}

/** IP protocols by their names in /etc/protocols. */
const PROTOCOLS: Readonly<Record<string, number>> = numbersByName(
  'icmp 1 igmp 2 ggp 3 st 5 tcp 6 egp 8 igp 9 pup 12 udp 17 hmp 20 xns-idp 22 rdp 27 iso-tp4 29 gre 47 esp 50 ah 51 ospf 89',
)
/** Services of RFC 1010 and of the time when zones had this type, by their names in /etc/services. */
const SERVICES: Readonly<Record<string, number>> = numbersByName(`
  tcpmux 1 echo 7 discard 9 systat 11 daytime 13 netstat 15 qotd 17 chargen 19 ftp-data 20 ftp 21 ssh 22 telnet 23 smtp 25 time 37
  rlp 39 nameserver 42 nicname 43 whois 43 tacacs 49 domain 53 bootps 67 bootpc 68 tftp 69 gopher 70 finger 79 http 80 www 80
  kerberos 88 supdup 95 hostname 101 hostnames 101 iso-tsap 102 x400 103 csnet-ns 105 rtelnet 107 pop2 109 pop3 110 sunrpc 111
  auth 113 ident 113 sftp 115 uucp-path 117 nntp 119 ntp 123 netbios-ns 137 netbios-dgm 138 netbios-ssn 139 imap 143 imap2 143
  snmp 161 snmp-trap 162 xdmcp 177 bgp 179 irc 194 ldap 389 https 443 exec 512 biff 512 login 513 who 513 shell 514 syslog 514
  printer 515 talk 517 ntalk 518 route 520 uucp 540 klogin 543 kshell 544`)

function numbersByName(text: string): Readonly<Record<string, number>> {
  return Object.fromEntries(Array.from(text.matchAll(/(\S+) (\d+)/g), ([, name, number]) => [name, Number(number)]))
}

/** The types of NXT, RFC 2535 section 5.2: bits for types below 128. */
export const oldTypeBitmap: Field = {
  mayBeEmpty: true,
  parse: (reader, writer) => writer.bytes(reader.take(Math.min(16, reader.remaining))),
  read: (words, writer) => writer.bytes(bitsOf(readRtypes(words, 127))),
  format: (reader) => numbersOf(reader).map(formatRtype).join(' '),
}

/** One bit for each number, starting at the highest bit; no longer than the largest number needs. */
function bitsOf(numbers: readonly number[]): Uint8Array {
  const bits = new Uint8Array(numbers.length === 0 ? 0 : (Math.max(...numbers) >> 3) + 1)
  for (const number of numbers) bits[number >> 3]! |= 0x80 >> (number & 7)
  return bits
}

function numbersOf(reader: Reader): number[] {
  const bits = reader.take(reader.remaining)
  return [...bits].flatMap((octet, i) =>
    Array.from({ length: 8 }, (_, bit) => ((octet & (0x80 >> bit)) === 0 ? [] : [i * 8 + bit])).flat(),
  )
}

/** The whole rdata of A6, RFC 2874 section 3: prefix length, the rest of the address, and the name of the prefix. */
export const a6: Field = {
  parse: (reader, writer, nameCase) => {
    const length = reader.u8()
    if (length > 128) reader.fail()
    writer.u8(length)
    writer.bytes(reader.take(16 - (length >> 3)))
    if (length > 0) name.parse(reader, writer, nameCase)
  },
  read: (words, writer) => {
    const length = words.number('prefix length', 128)
    writer.u8(length)
    if (length < 128) {
      const word = words.next('an IPv6 address')
      const address = readAddress(word?.text ?? '')
      if (address?.length === 16) writer.bytes(address, length >> 3)
      else if (word !== undefined) words.invalid(word, 'IPv6 address', 'one such as ::1')
    }
    if (length > 0) name.read(words, writer)
  },
  format: (reader) => {
    const length = reader.u8()
    const address = new Uint8Array(16)
    address.set(reader.take(16 - (length >> 3)), length >> 3)
    return [
      length,
      ...(length < 128 ? [formatAddress(address)] : []),
      ...(length > 0 ? [name.format(reader)] : []),
    ].join(' ')
  },
}
