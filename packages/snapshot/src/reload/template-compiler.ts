import { chooseHosts } from '@windrose/config'
import { type Source, TimeShare } from '@windrose/system'
import type { AddedEndpoint } from '../added-endpoint.ts'
import type { LoadContext } from './compile-queue.ts'

/** The services and host names that have endpoints from sources. */
export function listedServiceNames(added: readonly AddedEndpoint[]): readonly string[] {
  const names = new Set<string>()
  for (const { service } of added) names.add(service)
  return [...names]
}

/**
 * Compiles the configuration again when sources list other hosts of templates. It uses the files as they were last loaded, and is
 * not a reload: neither the revision nor the history changes.
 */
export class TemplateCompiler {
  readonly #context: LoadContext
  readonly #endpoints: Source<readonly AddedEndpoint[]>
  readonly #comparing: TimeShare
  #compiling: Promise<void> | undefined
  /** Why the hosts are not those that sources list. */
  failure: string | undefined

  constructor(context: LoadContext, endpoints: Source<readonly AddedEndpoint[]>) {
    this.#context = context
    this.#endpoints = endpoints
    this.#comparing = new TimeShare(context.clock, COMPARING_SHARE, () => this.#compare())
    const ask = (): void => {
      if (context.files.current.configuration.templates.length > 0) this.#comparing.ask()
    }
    for (const source of [endpoints, context.files]) source.follow(ask)
    ask()
  }

  /** Resolves when the hosts that are listed now are served, or have failed and been tried again. */
  async settled(): Promise<void> {
    await this.#comparing.settled()
    await this.#compiling
  }

  #compare(): void {
    if (this.#compiling !== undefined || !this.#isOutdated()) return
    this.#compiling = this.#catchUp().finally(() => {
      this.#compiling = undefined
    })
  }

  #isOutdated(): boolean {
    const { configuration } = this.#context.files.current
    const wanted = chooseHosts(configuration, listedServiceNames(this.#endpoints.current))
    const { hosts } = configuration
    const isSame = wanted.length === hosts.length && wanted.every((host, i) => host === hosts[i])
    if (isSame) this.failure = undefined
    return !isSame
  }

  /** While hosts keep coming, it rests as long as it has worked, and takes them together. */
  async #catchUp(): Promise<void> {
    const { clock, queue } = this.#context
    do {
      const start = clock.monotonicMs()
      await queue.inTurn('hosts', () => this.#compile())
      if (!this.#isOutdated()) return
      const restMs = this.failure === undefined ? Math.min(REST_MAX_MS, clock.monotonicMs() - start) : RETRY_MS
      // A timer and no pause: the rest must not outlast the server.
      await new Promise<void>((resolve) => clock.after(restMs, resolve))
    } while (this.#isOutdated())
  }

  async #compile(): Promise<void> {
    const { files, log, stopping } = this.#context
    // A reload has taken them meanwhile.
    if (!this.#isOutdated()) return
    const prepared = await files.prepareHosts()
    if (stopping.aborted) return
    if ('refusal' in prepared) {
      const first = prepared.problems.find(({ severity }) => severity === 'error')
      this.failure = `hosts of templates not updated: ${first?.message ?? prepared.refusal}`
      log.error({ component: 'config', event: 'hosts_not_updated' }, this.failure)
      return
    }
    this.failure = undefined
    files.serve(prepared)
    const { length } = prepared.compiled.configuration.hosts
    log.info({ component: 'config', event: 'hosts_updated', hosts: length }, `hosts of templates updated: ${length}`)
  }
}

/** The share of the main thread's time for comparing the hosts with the lists. */
const COMPARING_SHARE = 0.01
const REST_MAX_MS = 5000
const RETRY_MS = 30_000
