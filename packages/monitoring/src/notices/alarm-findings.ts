import type { AlertKind } from '@windrose/api'
import { serviceOfId } from '@windrose/text'
import type { Alarm } from '../alarm/describe-alarms.ts'
import type { Finding } from './alert.ts'
import { harmKey } from './harms.ts'

/** A finding with the kind of its alert. */
export interface KindedFinding {
  readonly kind: AlertKind
  readonly finding: Finding
}

/**
 * Joins the findings of alarms with those of problems. A high failed share often has an unreliable pool as its cause. Whichever of the two
 * pages comes first speaks for both.
 */
export class AlarmFindings {
  /** By service: the pools that the page of its share has named. Another pool has other users. */
  #named: ReadonlyMap<string, readonly string[]> = new Map()
  /** By pool: the key of its page. A share may outlast the pool's problem. */
  #keyOfPool: ReadonlyMap<string, string> = new Map()

  /** Returns the findings of the alarms, and those of the problems. */
  join(alarms: readonly Alarm[], problems: readonly KindedFinding[]): readonly KindedFinding[] {
    const unreliable = problems.flatMap(({ kind, finding }) => (kind === 'pool_unreliable' ? finding : []))
    this.#noteNamed(
      alarms.filter(({ kind }) => kind === 'requests_failing'),
      unreliable,
    )
    const alarmed = new Set(alarms.map(({ service }) => service))
    this.#keyOfPool = new Map([
      ...[...this.#keyOfPool].filter(([pool]) => alarmed.has(serviceOfId(pool))),
      ...unreliable.filter(({ isDue }) => isDue).map(({ clients, key }) => [clients, key] as const),
    ])
    const ofAlarms = alarms.map((alarm): KindedFinding => {
      const { kind, service, family, area, pools = [] } = alarm
      const finding = ofAlarm(alarm)
      const whole = area !== undefined && { partOf: harmKey(service, 'no_address', `${family} `) }
      if (kind === 'answers_failing') return { kind, finding: { ...finding, ...whole } }
      const sameAs = [finding.key, ...pools.flatMap((pool) => this.#keyOfPool.get(pool) ?? [])]
      return { kind, finding: { ...finding, key: shareKey(service), kind: 'partial', sameAs, isAverage: true } }
    })
    const ofProblems = problems.map(({ kind, finding }) => {
      const isNamed = kind === 'pool_unreliable' && this.#named.get(finding.service)?.includes(finding.clients)
      const same = isNamed && { sameAs: [shareKey(finding.service)], isAverage: true }
      return { kind, finding: same ? { ...finding, ...same } : finding }
    })
    return [...ofAlarms, ...ofProblems]
  }

  #noteNamed(alarms: readonly Alarm[], unreliable: readonly Finding[]): void {
    const present = new Set([...alarms, ...unreliable].map(({ service }) => service))
    const named = new Map(this.#named.entries().filter(([service]) => present.has(service)))
    for (const { service, pools = [] } of alarms) if (!named.get(service)?.length) named.set(service, pools)
    this.#named = named
  }
}

/** The clients of a service reach the limit one after the other, by chance. They share a key, so that a receiver is paged once. */
function shareKey(service: string): string {
  return harmKey(service, 'partial', 'requests')
}

function ofAlarm({ service, family, area = '', clients, message, isFiring, isFailing }: Alarm): Finding {
  const key = harmKey(service, 'no_address', `${family} ${area}`)
  return {
    key,
    sameAs: [key],
    kind: 'no_address',
    service,
    about: { services: [service] },
    clients,
    message,
    isOver: false,
    isDue: isFiring && isFailing,
  }
}
