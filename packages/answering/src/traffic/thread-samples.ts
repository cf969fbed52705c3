import type { Snapshot } from '@windrose/nameserver'
import type { ClientMap } from '@windrose/steering'
import { type RingSample, SAMPLE_RING_OCTETS, SampleRing } from './sample-ring.ts'

/** A query that was drawn for the statistics. */
export interface QuerySample extends Omit<RingSample, 'version' | 'service'> {
  /** The first service that answered it. */
  readonly service: string | undefined
  /** The client map that `clientClass` is a number of; undefined if the service has none. */
  readonly map: ClientMap | undefined
}

type Numbering = Pick<Snapshot, 'services' | 'maps'>

/** Reads the samples of one thread, each by the snapshot that answered it: a reload renumbers services and classes. */
export class ThreadSamples {
  readonly memory: SharedArrayBuffer = new SharedArrayBuffer(SAMPLE_RING_OCTETS)
  readonly #ring = new SampleRing(this.memory)
  readonly #numberings = new Map<number, Numbering>()

  /** Notes a snapshot that is sent to the thread. */
  follow({ services, maps }: Numbering, version: number): void {
    this.#numberings.set(version, { services, maps })
    this.#numberings.delete(version - VERSIONS_MAX)
  }

  /** The samples since the last call. `taken` is the version that the thread used just before this call. */
  take(taken: number): QuerySample[] {
    const samples = this.#ring
      .takeAll()
      .map(({ weight, tookMs, qname, qtype, resolver, subnet, clientClass, ...numbers }) => {
        const numbering = this.#numberings.get(numbers.version)
        const service = numbering?.services[numbers.service]
        const map = service && numbering?.maps[service.clientMap]
        return { weight, tookMs, qname, qtype, resolver, subnet, clientClass, service: service?.name, map }
      })
    for (const version of this.#numberings.keys()) if (version < taken) this.#numberings.delete(version)
    return samples
  }
}

/** The most snapshots that are remembered. Old client maps must not stay in memory if nobody takes the samples. */
const VERSIONS_MAX = 16
