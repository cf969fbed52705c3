import type { Grant } from '@windrose/config'
import type { GuardRules } from '@windrose/core'
import { createGrants } from '@windrose/core/control/access/grants'
import { hashToken } from '@windrose/system'
import { AUTHORIZED, openApi, type Reply, type TestApi, TOKEN } from './control-api.ts'
import { CONFIG, openFixture, type ServerFixture, ZONE } from './server.ts'

/** Fleet settings with two teams. The platform has `web`, `plain`, and `batch`, whose address is in the networks of `shop`. */
export const PLATFORM = `${CONFIG.replace(/^(listen|state_dir|geo):.*\n/gm, '')
  .replace('checks:\n', 'checks:\n  beat: { type: push, ttl: 1m }\n')
  .replace(
    'services:\n',
    'services:\n  batch: { policy: failover, checks: [beat], pools: { fra: [198.51.100.9] } }\n',
  )}    acme: [www]
teams:
  shop: { names: [shop.gslb.example.com, "*.shop.gslb.example.com"], networks: [198.51.100.0/25], checks: [beat] }
  mail: { names: [mail.gslb.example.com], networks: [198.51.100.128/25] }
`

export const SHOP = `services:
  shop: { policy: failover, checks: [tcp], pools: { fra: [198.51.100.1], iad: [198.51.100.2] } }
  jobs: { policy: failover, checks: [beat], pools: { fra: [198.51.100.8, 198.51.100.9] } }
  app: { policy: failover, checks: [tcp], pools: { fra: [] } }
zones:
  gslb.example.com:
    steer: { shop: shop, jobs.shop: jobs }
    templates: { "*.apps.shop": app }
    acme: [shop]
`

const MAIL = `services:
  mail: { policy: failover, checks: [tcp], pools: { fra: [198.51.100.129] } }
zones: { gslb.example.com: { steer: { mail: mail } } }
`

/** A server with teams, and its control API. */
export interface TeamsFixture {
  readonly server: ServerFixture
  readonly api: TestApi
  /** Puts other files into force. */
  apply(files: { readonly platform?: string; readonly shop?: string; readonly mail?: string }): Promise<void>
  /** `request` is a method and a path below /api/v1. `as` is the name of a grant, `own` for the server's token, or headers. */
  send(as: string | Readonly<Record<string, string>>, request: string, body?: object): Promise<Reply>
  close(): Promise<void>
}

/** The token of each grant is its name. */
export async function openTeams(
  grants: readonly Grant[],
  rules: Partial<GuardRules> = {},
  open: (config: string) => Promise<ServerFixture> = openFixture,
): Promise<TeamsFixture> {
  const server = await open(`revisions: on\n${CONFIG}`)
  const tokens = grants.map((grant) => ({ ...grant, sha256: hashToken(grant.name) }))
  server.tokens.set(tokens)
  const api = await openApi(server, {
    grants: createGrants(
      () => TOKEN,
      () => tokens,
    ),
    ...rules,
  })
  const apply: TeamsFixture['apply'] = async ({ platform = PLATFORM, shop = SHOP, mail = MAIL }) => {
    const teams = { shop: { files: { 'team.yaml': shop } }, mail: { files: { 'team.yaml': mail } } }
    const outcome = await server.reloader.apply(
      { files: { 'windrose.yaml': platform, 'gslb.zone': ZONE }, teams },
      'test',
    )
    if (!outcome.reloaded) throw new Error(JSON.stringify(outcome))
  }
  await apply({})
  return {
    server,
    api,
    apply,
    send: (as, request, body) => {
      const [method = '', path = ''] = request.split(' ')
      const who = typeof as === 'string' ? { authorization: `Bearer ${as === 'own' ? TOKEN : as}` } : as
      const headers = { host: AUTHORIZED['host']!, ...who, ...(body && { 'content-type': 'application/json' }) }
      return api.call(method, `/api/v1${path}`, headers, body && JSON.stringify(body))
    },
    close: () => api.close().then(() => server.close()),
  }
}
