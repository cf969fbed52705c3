import { SharedUsage } from '@windrose/system'
import { listOctets, SOURCE_LIMITS, type SourceList } from './source-list.ts'

/** What the lists of each author take of the limits that all callers share. Only lists with endpoints count. */
export class SourceUsage {
  readonly #usage = new SharedUsage()

  /** `count` is the number of endpoints that the list has now. */
  add(list: SourceList, count: number): void {
    this.#count(list, count, 1)
  }

  remove(list: SourceList, count: number): void {
    this.#count(list, count, -1)
  }

  /** Why an author may not add so many endpoints to a pool; undefined if it may. */
  findPoolOveruse(list: Pick<SourceList, 'service' | 'site' | 'author'>, growth: number): string | undefined {
    return this.#usage.findOveruse(poolOf(list), list.author, growth, SOURCE_LIMITS.poolEndpoints)
  }

  /** Why the lists of a source at a site may not grow by so much; undefined if they may. */
  findOveruse(
    owner: Pick<SourceList, 'site' | 'source' | 'author'>,
    growth: { readonly endpoints: number; readonly octets: number },
  ): string | undefined {
    const { author } = owner
    const isNew = growth.endpoints > 0 && this.#usage.of(sourceOf(owner), author) === 0
    return (
      this.#usage.findOveruse(ENDPOINTS, author, growth.endpoints, SOURCE_LIMITS.allEndpoints) ??
      this.#usage.findOveruse(SOURCES, author, Number(isNew), SOURCE_LIMITS.sources) ??
      this.#usage.findOveruse(OCTETS, author, growth.octets, SOURCE_LIMITS.octets)
    )
  }

  #count(list: SourceList, count: number, sign: 1 | -1): void {
    const usage = this.#usage
    const source = sourceOf(list)
    const { author } = list
    usage.add(ENDPOINTS, author, sign * count)
    usage.add(poolOf(list), author, sign * count)
    usage.add(OCTETS, author, sign * listOctets(list))
    const listsBefore = usage.of(source, author)
    usage.add(source, author, sign)
    if (listsBefore === 0 || listsBefore + sign === 0) usage.add(SOURCES, author, sign)
  }
}

const ENDPOINTS = 'endpoints of sources'
const SOURCES = 'sources'
const OCTETS = 'octets in lists of endpoints'

function poolOf({ service, site }: Pick<SourceList, 'service' | 'site'>): string {
  return `endpoints in ${service}/${site}`
}

function sourceOf({ site, source }: Pick<SourceList, 'site' | 'source'>): string {
  return `lists of ${source} at ${site}`
}
