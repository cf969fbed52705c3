import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import type { Configuration } from '@windrose/config'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { originProgram } from './demo-files.ts'
import type { OriginReport } from './origin.ts'

/** One origin: a port of 127.0.0.1 on which an HTTP server runs while its site is up. */
interface OriginPlan {
  readonly site: string
  readonly port: number
}

/** The origins that a demo needs. Each of its checks is named after a site, and has the port of that site's origin. */
export function planOrigins({ checks }: Configuration): OriginPlan[] {
  return checks.flatMap((check) => (check.type === 'http' ? { site: check.name, port: check.port } : []))
}

/** The running origins of the demo. */
export class DemoOrigins {
  readonly #plans: readonly OriginPlan[]
  readonly #running = new Map<OriginPlan, ChildProcess>()

  constructor(plans: readonly OriginPlan[]) {
    this.#plans = plans
  }

  /**
   * Starts and stops origins according to the list of stopped sites. Resolves to the sites that changed, once their origins listen.
   * Rejects with a CommandFailure if one cannot.
   */
  async follow(down: ReadonlySet<string>): Promise<readonly string[]> {
    const changed = this.#plans.filter((plan) => down.has(plan.site) === this.#running.has(plan))
    await Promise.all(changed.map((plan) => (down.has(plan.site) ? this.#stop(plan) : this.#start(plan))))
    return changed.map(({ site }) => site)
  }

  stop(): void {
    for (const child of this.#running.values()) child.kill('SIGKILL')
  }

  #start(plan: OriginPlan): Promise<void> {
    const { site, port } = plan
    const child = fork(originProgram(), [String(port), site], { execArgv: [] })
    this.#running.set(plan, child)
    return new Promise((resolve, reject) => {
      const fail = (reason: string): void =>
        reject(
          new CommandFailure(
            `the origin of ${site} cannot listen on 127.0.0.1:${port}: ${reason}`,
            ExitCode.unreachable,
          ),
        )
      child.on('message', ({ error }: OriginReport) => (error === undefined ? resolve() : fail(error)))
      child.on('error', ({ message }) => fail(message))
      child.on('exit', (code) => {
        this.#running.delete(plan)
        // A signal is not a failure: Ctrl-C reaches the origins too.
        if (code === null) resolve()
        else fail(`it exited with code ${code}`)
      })
    })
  }

  /** Resolves when the port is free for the next origin. */
  async #stop(plan: OriginPlan): Promise<void> {
    const child = this.#running.get(plan)!
    child.kill('SIGKILL')
    await once(child, 'exit')
  }
}
