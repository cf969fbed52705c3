import { Rtype } from '@windrose/dns'
import { faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { ZONE } from '../../world/configuration.ts'
import { SECONDARIES } from '../../world/resolver.ts'
import { call, type Request } from '../../world/user.ts'
import { type StartFact, StartJudge } from './start-judge.ts'

/**
 * The subject for records that are in no file, and servers that start without them (S6). Nothing is ever removed, so each denial is wrong.
 */
export const START: Subject = {
  name: 'start',
  share: 0.3,
  fears: ['wiped', 'restored', 'killed', 'storeless', 'slow', 'management', 'unresolved'],
  add: (history, draw) => {
    const { layout, settings, steps, judges, busyMs } = history
    const hasSecondary = draw.chance(0.5)
    const service = { policy: 'all', pools: Object.fromEntries(layout.sites.map((site) => [site, []])) }
    Object.assign(settings.services, { late: service, tenant: service })
    settings.zone.steer['late'] = 'late'
    settings.zone['templates'] = { ...(settings.zone['templates'] as object), '*.tenants': 'tenant' }
    settings.zone['acme'] = [...((settings.zone['acme'] as string[]) ?? []), 'late']
    if (hasSecondary) settings.zone['secondaries'] = SECONDARIES

    const judge = new StartJudge(hasSecondary, history.endMs)
    judges.push((world) => judge.judge(world))
    const writes = [endpoint(history, 'late', 1), endpoint(history, 'a.tenants', 2), challenge(draw)]
    for (const [i, { fact, request }] of [...writes, endpoint(history, 'b.tenants', 3)].entries()) {
      const { name } = draw.pick(layout.servers)
      steps.push({
        atMs: i < writes.length && draw.chance(0.7) ? draw.between(5000, 9000) : WARM_MS + draw.between(0, busyMs / 2),
        text: `${fact.label} gets ${fact.value} at ${name}`,
        run: async (world) => {
          const { status = 0 } = (await call(world, world.server(name), request)) ?? {}
          if (status >= 200 && status < 300) judge.add(fact, world.timeline.now)
        },
      })
    }
    addStart(history, draw)
  },
}

interface Write {
  readonly fact: StartFact
  readonly request: Request
}

function endpoint({ layout }: SimulatedHistory, label: string, host: number): Write {
  const site = layout.sites[0]!
  const value = addressAt(layout, site, SUBNET, host)
  const path = `services/${label === 'late' ? label : `${label}.${ZONE}`}/pools/${site}/endpoints/${value}`
  return { fact: { label, qtype: Rtype.A, value }, request: { method: 'PUT', path, body: {} } }
}

function challenge(draw: RandomStream): Write {
  const value = draw.hex(22).slice(1)
  return {
    fact: { label: '_acme-challenge.late', qtype: Rtype.TXT, value },
    request: { method: 'POST', path: 'acme', body: { name: `late.${ZONE}`, value } },
  }
}

/** A server starts, often while the stores are hard to reach, and sometimes once more before they are back. */
function addStart({ layout, steps, busyMs }: SimulatedHistory, draw: RandomStream): void {
  const { name: at, site } = draw.pick(layout.servers)
  const atMs = WARM_MS + draw.between(0, busyMs - 50_000)
  const forMs = draw.between(2000, 20_000)
  steps.push(faultStep({ kind: draw.pick(['wiped', 'wiped', 'stopped', 'restored']), at }, atMs, forMs))
  if (draw.chance(0.4)) return
  const trouble = draw.pick([
    { kind: 'unresolved', at },
    { kind: 'management', at: site },
    { kind: draw.pick(['slow', 'lost'] as const), at: draw.pick(layout.stores).name },
  ] as const)
  steps.push(faultStep(trouble, atMs + forMs - 1000, draw.between(3000, 25_000)))
  if (draw.chance(0.4)) steps.push(faultStep({ kind: draw.pick(['stopped', 'killed']), at }, atMs + forMs + 5000, 1500))
}

const SUBNET = 60
