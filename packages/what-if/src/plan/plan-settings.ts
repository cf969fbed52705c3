import { dirname, resolve } from 'node:path'
import type { Configuration } from '@windrose/config'
import { ACME_SERVICE } from '@windrose/nameserver'
import { steeredNames } from '@windrose/snapshot'
import { isSignedZone } from '@windrose/zone'
import type { Side } from '../side.ts'
import { databaseNames } from './database-names.ts'
import { listChanges } from './list-changes.ts'
import { byApex } from './plan-records.ts'

/**
 * Describes all settings that differ. A candidate that was sent as text (`isSent`) is compiled without the machine's secrets,
 * keys and paths, so settings that depend on them are not compared.
 */
export function planSettings(before: Side, after: Side, isSent: boolean): readonly string[] {
  const [was, is] = [before.configuration, after.configuration]
  const sections = Object.entries({ ...SHARED, ...(isSent ? {} : OF_MACHINE) })
  return [
    ...(isSent ? [] : compareSigning(before, after)),
    ...compareGuarantees(was, is),
    ...compareChallenges(before, after),
    // The names and records that change in a zone are listed one by one.
    ...listChanges(was, is).filter((change) => !/^zone \S+: changed$/.test(change)),
    ...sections.flatMap(([key, read]) => (differs(was, is, read) ? [`${key} changed`] : [])),
  ]
}

type Reader = (configuration: Configuration) => unknown

const SHARED: Readonly<Record<string, Reader>> = {
  'geo.networks': ({ geo }) => geo.rules,
  'health.namespace': ({ health }) => health.namespace,
  'health.ramp': ({ health }) => health.rampMs,
  'health.vantages': ({ health }) => health.vantages,
  'health.views': ({ health }) => health.views,
}

const OF_MACHINE: Readonly<Record<string, Reader>> = {
  'geo.databases': ({ geo }) => databaseNames(geo),
  'health.stores': ({ health }) => health.stores,
  'health.control': ({ health }) => health.control,
  'health.keys': ({ health }) => [health.keysFile, health.signingKeyFile],
  'health.local_dir': ({ health }) => health.localDir,
  'health.name': ({ health }) => health.name,
  'health.vantage': ({ health }) => health.vantage,
  control: ({ control }) => control,
  notify: ({ notify }) => notify,
  server: ({ server }) => server,
  state_dir: ({ stateDir }) => stateDir,
  log: ({ log }) => log,
}

/** A candidate in another folder is meant to replace the present file, so a path that is the same relative to both is the same. */
function differs(before: Configuration, after: Configuration, read: Reader): boolean {
  const [was = '', is = ''] = [before, after].map((one) => JSON.stringify(read(one)))
  const [from, to] = [before, after].map(({ file }) => `"${dirname(resolve(file))}/`)
  return was !== is && was !== is.replaceAll(to!, () => from!)
}

/** The candidate was compiled only because none of its guarantees is broken; a warning names each that is not proven. */
function compareGuarantees(before: Configuration, after: Configuration): readonly string[] {
  const only = ({ guarantees = [] }: Configuration, other: Configuration, what: string): string[] =>
    guarantees
      .filter(({ text }) => !other.guarantees?.some((one) => one.text === text))
      .map(({ text }) => `guarantee "${text}" ${what}`)
  return [...only(before, after, 'removed'), ...only(after, before, 'added')]
}

function compareChallenges(before: Side, after: Side): readonly string[] {
  const [were, are] = [challengeNames(before), challengeNames(after)]
  const only = (names: ReadonlySet<string>, others: ReadonlySet<string>, what: string): string[] =>
    [...names].filter((name) => !others.has(name)).map((name) => `challenge ${name} ${what}`)
  return [...only(were, are, 'removed'), ...only(are, were, 'added')]
}

function challengeNames({ snapshot: { zones } }: Side): ReadonlySet<string> {
  const challenges = [...steeredNames(zones)].filter(({ service }) => service === ACME_SERVICE)
  return new Set(challenges.map(({ name }) => name.toLowerCase()))
}

function compareSigning(before: Side, after: Side): readonly string[] {
  const were = byApex(before.snapshot.zones)
  return [...byApex(after.snapshot.zones)].flatMap(([apex, image]) => {
    const was = were.get(apex)
    if (was === undefined || isSignedZone(was) === isSignedZone(image)) return []
    return [`zone ${apex}: ${isSignedZone(image) ? 'now signed' : 'no longer signed'}`]
  })
}
