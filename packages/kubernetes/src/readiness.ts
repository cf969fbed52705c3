import type { AnnotatedObject, Backend, ClusterObject } from './objects.ts'

/** Whether an object can serve a host. Undefined if it has no backend: a redirect to HTTPS says nothing about the application. */
export type ReadinessOf = (object: AnnotatedObject, host: string) => boolean | undefined

/**
 * Finds which applications are ready. One is if any of its Services has a ready endpoint. A backend whose pods the controller cannot see
 * counts as ready, and is left to the checks. `seesSlices` tells whether `all` has the EndpointSlices of a namespace.
 */
export function readReadiness(all: readonly ClusterObject[], seesSlices: (namespace: string) => boolean): ReadinessOf {
  const bySlices = new Map<string, boolean>()
  const withoutPods = new Set<string>()
  for (const { namespace, name, slice, selectsPods } of all) {
    if (selectsPods === false) withoutPods.add(`${namespace}/${name}`)
    if (slice === undefined) continue
    const key = `${namespace}/${slice.service}`
    bySlices.set(key, bySlices.get(key) || slice.hasReady)
  }
  const isReady = ({ namespace, service }: Backend): boolean => {
    const key = `${namespace}/${service}`
    return service === undefined || !seesSlices(namespace) || (bySlices.get(key) ?? withoutPods.has(key))
  }
  return ({ namespace, publication, backends = [] }, host) => {
    if (publication.scalesToZero || !seesSlices(namespace)) return true
    const own = backends.filter((backend) => backend.host === host)
    // A name of the annotation stands for all hosts of the object.
    const serving =
      own.length > 0 ? own : backends.filter((backend) => publication.hasOwnHosts || backend.host === undefined)
    return serving.length === 0 ? undefined : serving.some(isReady)
  }
}
