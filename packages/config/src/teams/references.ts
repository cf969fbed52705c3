import { serviceOfId } from '@windrose/text'
import { type CheckRuleSettings, checkNamesIn } from '../schema/check-rule.ts'
import type { EndpointSettings, ServiceSettings } from '../schema/service.ts'
import type { TeamSettings } from '../schema/team.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** A name of a service or a check, and where a file uses it. */
export interface NameReference {
  readonly path: DocumentPath
  readonly name: string
}

/** The sections that the platform's file and a team's file both have. */
type Shared = Pick<TeamSettings, 'services' | 'guarantees'> & {
  readonly zones: Readonly<Record<string, Pick<TeamSettings['zones'][string], 'steer' | 'templates'>>>
}

/** Every use of a service, without the site of `web/fra`. Those of a `steer_file` are not among them. */
export function listUsedServices({ services, zones, guarantees = [] }: Shared): readonly NameReference[] {
  const all = [
    ...Object.entries(services).flatMap(([name, service]) => listNested(name, service)),
    ...Object.entries(zones).flatMap(([zone, { steer, templates = {} }]) => [
      ...Object.entries(steer).map(([key, name]) => ({ path: ['zones', zone, 'steer', key], name })),
      ...Object.entries(templates).map(([key, name]) => ({ path: ['zones', zone, 'templates', key], name })),
    ]),
    ...guarantees.flatMap(({ service: name }, i) =>
      name === undefined ? [] : { path: ['guarantees', i, 'service'], name },
    ),
  ]
  return all.map(({ path, name }) => ({ path, name: serviceOfId(name) }))
}

/** The services within one. */
export function listNested(
  name: string,
  { pools, on_all_down: lastResort }: ServiceSettings,
): readonly NameReference[] {
  const path = ['services', name]
  const nested = Object.entries(pools).flatMap(([site, pool]) =>
    'service' in pool ? { path: [...path, 'pools', site, 'service'], name: pool.service } : [],
  )
  const isWord = ['serve_all', 'nodata', 'servfail'].includes(lastResort)
  return isWord ? nested : [...nested, { path: [...path, 'on_all_down'], name: lastResort }]
}

/** Every use of a check by a service or an endpoint. */
export function listUsedChecks(services: Shared['services']): readonly NameReference[] {
  const used = (path: DocumentPath, rules: readonly CheckRuleSettings[] = []): NameReference[] =>
    rules.flatMap(checkNamesIn).map((name) => ({ path: [...path, 'checks'], name }))
  return Object.entries(services).flatMap(([name, service]) => [
    ...used(['services', name], service.checks),
    ...listWrittenEndpoints(name, service).flatMap(({ path, endpoint }) => used(path, endpoint.checks)),
  ])
}

/** An endpoint of a file, with the keys that any of its forms may have. */
export interface WrittenEndpoint {
  readonly path: DocumentPath
  readonly endpoint: EndpointSettings
}

/** The endpoints that a service has in its file. */
export function listWrittenEndpoints(name: string, { pools }: ServiceSettings): readonly WrittenEndpoint[] {
  return Object.entries(pools).flatMap(([site, pool]) => {
    if ('service' in pool) return []
    const path = ['services', name, 'pools', site, ...('length' in pool ? [] : ['endpoints'])]
    return ('length' in pool ? pool : pool.endpoints).map((endpoint, i) => ({ path: [...path, i], endpoint }))
  })
}
