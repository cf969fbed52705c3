import { equalNames, formatName, formatRtype, type Name, Rtype } from '@windrose/dns'
import type { Endpoint, Service } from '@windrose/steering'
import type { Problem } from '@windrose/text'
import type { BuiltZone } from '@windrose/zone'
import { problemAt, type SourceDocument } from '../yaml/source-document.ts'
import type { SteeredKey } from '../zones/compile-steered.ts'
import { servicesWithin } from './nest-services.ts'

/** Whether a service may answer with a CNAME record. */
export function mayBeCname(service: Service): boolean {
  return servicesWithin(service).some(({ pools }) => pools.some(({ endpoints }) => endpoints.some(isCname)))
}

interface CnameZone {
  readonly apex: Name
  /** The steered names whose services may answer with a CNAME record. */
  readonly cnames: readonly SteeredKey[]
  readonly services: readonly Service[]
}

/**
 * Refuses a service with a CNAME endpoint at the apex, which has an SOA record, and beside other records: a CNAME must be alone
 * at its name (RFC 1034 section 3.6.2).
 */
export function refuseMisplacedCnames(
  document: SourceDocument,
  { apex, cnames, services }: CnameZone,
  { recordsAt }: BuiltZone,
): readonly Problem[] {
  return cnames.flatMap(({ owner, service, path, position }) => {
    const isApex = equalNames(owner, apex)
    const other = recordsAt(owner).findLast(({ rtype }) => !STANDS_BESIDE_CNAME.has(rtype))
    if (!isApex && other === undefined) return []
    const reason = isApex
      ? 'the apex has an SOA record'
      : `${formatName(owner)} has a record of type ${formatRtype(other?.rtype ?? 0)} (${other?.position.file}:${other?.position.line})`
    const message = `"${services[service]?.name}" has a CNAME endpoint, and ${reason}: a CNAME cannot coexist with other records`
    const hint = isApex
      ? 'write alias: in place of cname:, or steer a name below the apex'
      : 'remove the record, or give the service addresses'
    const { sourceLine = '', ...problem } = problemAt(document, {
      severity: 'error',
      path,
      message,
      hint,
      at: { path, part: 'key' },
    })
    // A name of a `steer_file` has its position there.
    return { ...problem, position, ...(problem.position.file === position.file && { sourceLine }) }
  })
}

function isCname({ kind, isAlias }: Endpoint): boolean {
  return kind === 'name' && isAlias !== true
}

/** RFC 4035 section 2.5; A, AAAA and CNAME are refused beside every steered name. */
const STANDS_BESIDE_CNAME: ReadonlySet<number> = new Set([Rtype.RRSIG, Rtype.NSEC, Rtype.A, Rtype.AAAA, Rtype.CNAME])
