import { findFront, type ProbeTarget } from '@windrose/health'

/**
 * Finds the applications behind each front, which is the target of a proxy that several services share. A process that lacks the target of
 * an application, as while a service is being added, votes on it by its front. Otherwise one broken path could decide alone meanwhile.
 */
export class FrontIndex {
  #targets: readonly ProbeTarget[] = []
  #applications: ReadonlyMap<string | undefined, readonly ProbeTarget[]> = new Map()

  setTargets(targets: readonly ProbeTarget[]): void {
    if (targets === this.#targets) return
    this.#targets = targets
    this.#applications = Map.groupBy(targets.filter(findFront), (target) => findFront(target)?.id)
  }

  get isEmpty(): boolean {
    return this.#applications.size === 0
  }

  /** The id of the front of the target at a position; undefined if it has none. */
  frontAt(position: number): string | undefined {
    return this.isEmpty ? undefined : findFront(this.#targets[position]!)?.id
  }

  /** The ids of the applications behind a target. */
  listApplications(id: string): readonly string[] {
    return this.#applications.get(id)?.map((application) => application.id) ?? []
  }
}
