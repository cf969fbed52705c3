import { explainCertificateError, findExpiry } from './certificate.ts'

const certificate = {
  valid_from: 'May  1 00:00:00 2026 GMT',
  valid_to: 'Jul 30 00:00:00 2026 GMT',
  subject: { CN: 'old.example.org' } as never,
  subjectaltname: 'DNS:a.test, IP Address:2001:DB8:0:0:0:0:0:1, URI:https://x',
}
const term = { from: Date.UTC(2026, 4, 1), to: Date.UTC(2026, 6, 30), authority: undefined }
const JUNE = Date.UTC(2026, 5, 1)

describe('certificates', () => {
  test.each([
    ['CERT_HAS_EXPIRED', Date.UTC(2026, 7, 1), 'certificate expired on 2026-07-30'],
    ['CERT_HAS_EXPIRED', JUNE, 'a CA certificate in the chain has expired'],
    ['CERT_NOT_YET_VALID', Date.UTC(2026, 3, 1), 'certificate is not valid before 2026-05-01'],
    ['ERR_TLS_CERT_ALTNAME_INVALID', JUNE, 'certificate is for a.test, 2001:DB8:0:0:0:0:0:1, not www.test'],
    ['SELF_SIGNED_CERT_IN_CHAIN', JUNE, 'certificate is signed by an unknown authority'],
    ['CERT_REVOKED', JUNE, 'certificate refused: cert revoked'],
  ])('a certificate with the error %s gets a readable reason', (error, timeMs, problem) => {
    expect(explainCertificateError(certificate, error, 'www.test', timeMs)).toBe(problem)
  })

  test('a certificate without alternative names is identified by its common name', () => {
    const { subjectaltname: _, ...old } = certificate
    const problem = explainCertificateError(old, 'ERR_TLS_CERT_ALTNAME_INVALID', 'www.test', JUNE)
    expect(problem).toBe('certificate is for old.example.org, not www.test')
  })

  test.each([
    [14, Date.UTC(2026, 6, 16), undefined],
    [14, Date.UTC(2026, 6, 16) + 1, 'certificate expires on 2026-07-30'],
    [30, Date.UTC(2026, 5, 30) + 1, 'certificate expires on 2026-07-30'],
    [0, Date.UTC(2026, 6, 30), undefined],
  ])('a valid certificate is reported from %i days before it expires (%i)', (minDaysLeft, timeMs, concern) => {
    expect(findExpiry([term], minDaysLeft, timeMs)).toBe(concern)
  })
})

test.each([
  [undefined, 6, undefined],
  [undefined, 7, 'certificate expires on 2026-05-07'],
  [5, 4, 'certificate expires on 2026-05-07'],
])(
  'a certificate for six days is reported in its last sixth, or as configured (%s days, on May %i)',
  (minDaysLeft, day, concern) => {
    const short = { ...term, to: Date.UTC(2026, 4, 7) }
    expect(findExpiry([short], minDaysLeft, Date.UTC(2026, 4, day))).toBe(concern)
  },
)

test('by default each certificate of a chain is judged by its own lifetime', () => {
  const short = { from: Date.UTC(2026, 6, 20), to: Date.UTC(2026, 6, 26), authority: undefined }
  expect(findExpiry([short, { ...term, authority: 'R3\n' }], undefined, Date.UTC(2026, 6, 21))).toBe(
    'CA certificate "R3" expires on 2026-07-30',
  )
})
