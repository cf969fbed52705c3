import { SERVICES } from './play-history.ts'

/** Enough for a site that has a tenth of a country, or of the weights, to be in the answers of each second. */
const NETWORKS = 8

/** What clients get in each second of a history. Each has a cache that keeps an answer for its TTL. Times are in epoch milliseconds. */
export class ClientWatch {
  /** Each has its time `at`, the IPv4 `answers` and the `sites` of both families by service, and `cachedUntil` by `service/site`. */
  samples = []
  #history

  constructor(history) {
    this.#history = history
    this.take()
  }

  take() {
    const at = this.#history.nowMs
    const sample = { at, answers: {}, sites: {}, cachedUntil: { ...this.samples.at(-1)?.cachedUntil } }
    for (const service of SERVICES) {
      sample.answers[service] = this.#history.ask(service, 'ipv4', NETWORKS)
      const both = [...sample.answers[service], ...this.#history.ask(service, 'ipv6')]
      sample.sites[service] = [...new Set(both.flatMap(({ sites }) => sites))]
      for (const { sites, ttl } of both)
        for (const pool of sites.map((site) => `${service}/${site}`))
          sample.cachedUntil[pool] = Math.max(sample.cachedUntil[pool] ?? 0, at + 1000 * ttl)
    }
    this.samples.push(sample)
  }

  between(from, to) {
    return this.samples.filter(({ at }) => at >= from && at <= to)
  }

  /** The outage of a site at a time, or the one that had ended at most `marginMs` before. */
  outageAt(site, at, marginMs = 0) {
    return this.#history.outages.findLast(
      ({ site: name, fromMs, toMs = Infinity }) => name === site && fromMs <= at && at < toMs + marginMs,
    )
  }

  /** Whether some client has the address of a dead site. */
  fails({ at, cachedUntil }, service, site) {
    return cachedUntil[`${service}/${site}`] > at && this.outageAt(site, at) !== undefined
  }

  /** Whether all answers of a service lead to dead sites. */
  isStranded({ at, sites }, service) {
    return sites[service].every((site) => this.outageAt(site, at))
  }

  /** For how many seconds of an outage clients had the site, or the service had only dead ones to give. */
  failedSeconds(service, { site, fromMs, toMs }) {
    const samples = this.between(fromMs, toMs)
    const failed = samples.map((sample, i) =>
      this.fails(sample, service, site) || this.isStranded(sample, service)
        ? (samples[i + 1]?.at ?? toMs) - sample.at
        : 0,
    )
    return failed.reduce((sum, ms) => sum + ms, 0) / 1000
  }

  /** Whether clients of a service got a site just before a time. */
  wasAnswered(service, site, at) {
    return this.samples.findLast((sample) => sample.at <= at).sites[service].includes(site)
  }

  /** The sites that the clients get who had only this site when all was well. */
  destinations({ answers }, service, site) {
    const usual = this.samples[0].answers[service]
    return new Set(answers[service].flatMap(({ sites }, i) => (usual[i].sites.join() === site ? sites : [])))
  }
}
