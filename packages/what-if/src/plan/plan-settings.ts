import { readFileSync } from 'node:fs'
import { type Configuration, compareSettings } from '@windrose/config'
import { isDefaultDatabase } from '@windrose/geo'
import type { ConfigurationFiles, DatabaseSummary } from '@windrose/snapshot'
import type { ComparedStates } from '../compare-states.ts'

/** The settings that a change alters. */
export interface PlannedSettings {
  readonly settings: readonly string[]
  /** A sentence for each part that could not be compared. */
  readonly uncompared: readonly string[]
}

/** Lists all settings that differ. A candidate that was sent as text is compiled without the machine's keys and databases. */
export function planSettings(
  states: ComparedStates,
  candidate: ConfigurationFiles,
  isTrusted: boolean,
): PlannedSettings {
  const was = states.before.configuration
  const is = states.after.configuration
  const isSent = candidate.sandbox !== undefined
  const withMachine = comparesMachine(was, is, candidate, isTrusted)
  const ofFiles = [...compareSigning(states), ...(isSent ? [] : compareDatabases(states))]
  return {
    settings: [...ofFiles, ...compareSettings(was.settings, is.settings, withMachine)],
    uncompared: [
      ...(isSent ? [SENT] : []),
      ...(withMachine ? [] : [is.settings.hasMachineSettings ? HIDDEN : FLEET_FILE]),
    ],
  }
}

/**
 * Whether the machine settings of the candidate stand in place of the present ones. A fleet file leaves them to each server. Unless
 * `isTrusted`, the sender of a text must not find out a password among them by trying.
 */
export function comparesMachine(
  { settings: was }: Configuration,
  { settings: is }: Configuration,
  { sandbox }: ConfigurationFiles,
  isTrusted: boolean,
): boolean {
  if (sandbox === undefined) return !(is.isFleetFile && was.hasMachineSettings)
  return is.hasMachineSettings ? isTrusted : !was.hasMachineSettings
}

const SENT = 'the candidate was sent as text: the files of keys and geo databases were not compared'
const FLEET_FILE = 'the candidate has only fleet settings: machine settings were not compared'
const HIDDEN = 'machine settings were not compared: that needs the role administer'

function compareSigning({ before, after }: ComparedStates): readonly string[] {
  const were = new Map(before.configuration.zones.map(({ apex, hasDnssec }) => [apex.toLowerCase(), hasDnssec]))
  return after.configuration.zones.flatMap(({ apex: written, hasDnssec }) => {
    const apex = written.toLowerCase()
    if (!were.has(apex) || were.get(apex) === hasDnssec) return []
    return [`zone ${apex}: ${hasDnssec ? 'now signed' : 'no longer signed'}`]
  })
}

/** Compares the geo databases of both states. They are too large for a hash at each compilation. */
function compareDatabases({ databases: [were, are] }: ComparedStates): readonly string[] {
  return are.some((is, i) => were[i] !== undefined && !isSameDatabase(were[i], is))
    ? ['geo.databases: content changed']
    : []
}

/**
 * Whether two summaries describe one database. The included database has several paths: the later threads of a server run from its own copy
 * of the program.
 */
function isSameDatabase(was: DatabaseSummary, is: DatabaseSummary): boolean {
  if (was.file === is.file || (isDefaultDatabase(was.file) && isDefaultDatabase(is.file)))
    return was.builtAt === is.builtAt
  try {
    return readFileSync(was.file).equals(readFileSync(is.file))
  } catch {
    return false
  }
}
