import { createHash, createPublicKey, verify } from 'node:crypto'
import { digestedOctets, keyTag, signatureHead, signedOctets } from './dnssec.ts'
import { readMasterFile } from './master-file/read-master-file.ts'
import type { Rr } from './rr.ts'

function read(text: string): readonly Rr[] {
  const { records, problems } = readMasterFile({ file: 'vector', text, origin: new Uint8Array(1) })
  expect(problems).toEqual([])
  return records
}

test.each([
  [
    'RFC 6605 section 6.1, ECDSA P-256',
    `example.net. 3600 IN DNSKEY 257 3 13 GojIhhXUN/u4v54ZQqGSnyhWJwaubCvTmeexv7bR6edbkrSqQpF64cYbcB7wNcP+e+MAnLr+Wi9xMWyQLc8NAA==
example.net. 3600 IN DS 55648 13 2 b4c8c1fe2e7477127b27115656ad6256f424625bf5c1e2770ce6d6e37df61d17
www.example.net. 3600 IN A 192.0.2.1
www.example.net. 3600 IN RRSIG A 13 3 3600 20100909100439 20100812100439 55648 example.net. qx6wLYqmh+l9oCKTN6qIc+bw6ya+KJ8oMz0YP107epXAyGmt+3SNruPFKG7tZoLBLlUzGGus7ZwmwWep666VCw==`,
  ],
  [
    'RFC 8080 section 6.1, Ed25519',
    `example.com. 3600 IN DNSKEY 257 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4=
example.com. 3600 IN DS 3613 15 2 3aa5ab37efce57f737fc1627013fee07bdf241bd10f3b1964ab55c78e79a304b
example.com. 3600 IN MX 10 mail.example.com.
example.com. 3600 IN RRSIG MX 15 2 3600 20150819220000 20150729220000 3613 example.com. oL9krJun7xfBOIWcGHi7mag5/hdZrKWw15jPGrHpjQeRAvTdszaPD+QLs3fx8A4M3e23mRZ9VrbpMngwcrqNAg==`,
  ],
])('what is signed and digested is as in %s', (_, text) => {
  const [dnskey, ds, record, rrsig] = read(text) as [Rr, Rr, Rr, Rr]
  const tag = keyTag(dnskey.rdata)
  const digest = createHash('sha256').update(digestedOctets(dnskey.owner, dnskey.rdata)).digest()
  expect([tag >> 8, tag & 255]).toEqual([...ds.rdata.subarray(0, 2)])
  expect(digest.toString('hex')).toBe(Buffer.from(ds.rdata.subarray(4)).toString('hex'))

  const view = new DataView(rrsig.rdata.buffer, rrsig.rdata.byteOffset)
  const head = signatureHead([record], {
    algorithm: dnskey.rdata[3]!,
    originalTtl: 3600,
    expiration: view.getUint32(8),
    inception: view.getUint32(12),
    keyTag: tag,
    signer: dnskey.owner,
  })
  expect(head).toEqual(rrsig.rdata.slice(0, head.length))
  const half = (start: number) => Buffer.from(dnskey.rdata.subarray(start, start + 32)).toString('base64url')
  const isP256 = dnskey.rdata[3] === 13
  const jwk = isP256 ? { kty: 'EC', crv: 'P-256', x: half(4), y: half(36) } : { kty: 'OKP', crv: 'Ed25519', x: half(4) }
  const key = createPublicKey({ key: jwk, format: 'jwk' })
  const signature = rrsig.rdata.subarray(head.length)
  const data = signedOctets(head, [record])
  expect(verify(isP256 ? 'sha256' : null, data, { key, dsaEncoding: 'ieee-p1363' }, signature)).toBe(true)
})

test('records are signed in canonical order with names in lower case, whatever the order and case they are served in', () => {
  const fields = { algorithm: 13, originalTtl: 60, expiration: 2, inception: 1, keyTag: 3, signer: new Uint8Array(1) }
  const octetsOf = (text: string): Uint8Array => {
    const rrset = read(text)
    return signedOctets(signatureHead(rrset, fields), rrset)
  }
  const first = octetsOf('Example.org. 60 MX 20 A.example.org.\nExample.org. 60 MX 10 b.example.org.')
  expect(octetsOf('example.org. 5 MX 10 B.example.org.\nexample.org. 5 MX 20 a.example.org.')).toEqual(first)
})
