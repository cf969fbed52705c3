import { SERVICES } from './play-history.ts'

/** Enough for a site that has a tenth of a country, or of the weights, to be in the answers of each second. */
const NETWORKS = 8

/** What clients get in each second of a history. Each has a cache that keeps an answer for its TTL. Times are in epoch milliseconds. */
export class ClientWatch {
  /** Each has its time `at`, the IPv4 `answers` by service, and `cachedUntil` by `service/site`. */
  samples = []
  #history

  constructor(history) {
    this.#history = history
    this.take()
  }

  take() {
    const at = this.#history.nowMs
    const sample = { at, answers: {}, cachedUntil: { ...this.samples.at(-1)?.cachedUntil } }
    for (const service of SERVICES) {
      sample.answers[service] = this.#history.ask(service, 'ipv4', NETWORKS)
      for (const { sites, ttl } of [...sample.answers[service], ...this.#history.ask(service, 'ipv6')])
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

  /** For how many seconds clients failed without a break, from the start of an outage. */
  failedSeconds(service, { site, fromMs, toMs }) {
    const end = this.between(fromMs + 1, toMs).find((sample) => !this.fails(sample, service, site))
    return ((end?.at ?? toMs) - fromMs) / 1000
  }

  /** The sites that the clients get who had only this site when all was well. */
  destinations({ answers }, service, site) {
    const usual = this.samples[0].answers[service]
    return new Set(answers[service].flatMap(({ sites }, i) => (usual[i].sites.join() === site ? sites : [])))
  }
}
