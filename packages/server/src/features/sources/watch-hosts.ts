import type { Fleet, FoundProblem } from '@windrose/fleet'
import type { HostCompiler, Served } from '@windrose/snapshot'

/** Lists the hosts of templates that are not served as problems. Returns a function that stops it. */
export function watchHosts(served: Served, compiler: HostCompiler, { problems }: Fleet): () => void {
  const poll = setInterval(() => problems.set('host_left_out', findHostProblems(served, compiler)), POLL_MS).unref()
  return () => clearInterval(poll)
}

export function findHostProblems(served: Served, { failure }: Pick<HostCompiler, 'failure'>): readonly FoundProblem[] {
  const leftOut = served.current.compiled.configuration.zones.flatMap((zone) => zone.leftOut ?? [])
  const problems = leftOut.slice(0, LISTED_MAX).map(({ host, problem }): FoundProblem => {
    return { level: 'warn', subject: host, message: `a source lists a host that is not served: ${problem}` }
  })
  return failure === undefined ? problems : [{ level: 'error', subject: '', message: failure }, ...problems]
}

const POLL_MS = 1000
const LISTED_MAX = 100
