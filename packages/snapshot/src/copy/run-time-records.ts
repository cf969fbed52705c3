import type { Configuration } from '@windrose/config'
import type { Snapshot } from '@windrose/nameserver'
import type { Endpoint, Service } from '@windrose/steering'
import type { AddedEndpoint } from '../added-endpoint.ts'
import { mergeEndpoints } from '../merge-endpoints.ts'

/** Rdata that is answered to everybody but is in no file, by `challengeKey` or `addressesKey`. */
export type RunTimeRecords = ReadonlyMap<string, readonly Uint8Array[]>

/** What a copy has taken from the RunTimeRecords, as a text for each key that it asked for. */
export type UsedRecords = ReadonlyMap<string, string>

/** The key of the run-time records of an `_acme-challenge` name. `name` is the key of that name. */
export function challengeKey(name: string): string {
  return `challenge ${name}`
}

/** The key of the run-time addresses of a service. */
export function addressesKey({ name }: Service): string {
  return `addresses ${name}`
}

/** The challenges and addresses of a snapshot that are in no file. */
export function runTimeRecordsOf({ services, challenges }: Pick<Snapshot, 'services' | 'challenges'>): RunTimeRecords {
  const records = new Map([...(challenges ?? [])].map(([name, values]) => [challengeKey(name), values]))
  for (const service of services) {
    const addresses = usualEndpoints(service).filter(({ addressOf, source }) => (addressOf ?? source) !== undefined)
    if (addresses.length > 0)
      records.set(
        addressesKey(service),
        addresses.map(({ target }) => target),
      )
  }
  return records
}

/** All endpoints of a service, except those that are used only when nothing else is up. */
export function usualEndpoints({ pools }: Service): readonly Endpoint[] {
  return pools.flatMap(({ endpoints, nested, isLastResort }) => {
    if (isLastResort) return []
    if (nested !== undefined) return nested.weight === 0 ? [] : usualEndpoints(nested.service)
    return endpoints.filter(({ weight, standby }) => weight > 0 && standby !== true)
  })
}

/** Whether a copy would be different with these records. */
export function isCopyOutdated({ used }: { readonly used: UsedRecords }, records: RunTimeRecords): boolean {
  return used.entries().some(([key, text]) => rdataText(records.get(key)) !== text)
}

/** A text that is equal for equal sets of rdata. */
export function rdataText(rdatas: readonly Uint8Array[] = []): string {
  return rdatas.map(String).sort().join(' ')
}

/** The records of a configuration with these endpoints of sources, without a running server. */
export function runTimeRecordsWith(configuration: Configuration, added: readonly AddedEndpoint[]): RunTimeRecords {
  return runTimeRecordsOf(mergeEndpoints(configuration, added, new Map()).configuration)
}
