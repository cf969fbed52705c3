import type { PlannedRecordsBody } from '@windrose/api'
import { compareSettings } from '@windrose/config'
import { type Compiled, type ConfigurationFiles, compileEverything, withAliases } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { ComparedStates, PresentState } from '../compare-states.ts'
import { planRecords } from './plan-records.ts'

type Version = Pick<Compiled, 'configuration' | 'zones'>

/**
 * What a candidate takes back of the change that has replaced `files`, in words: all that its plan has in common with the plan
 * of a rollback. It compares contents, so it needs to know nothing of the folder that the candidate comes from.
 * Empty if these files no longer compile.
 */
export async function planUndone(
  files: ConfigurationFiles,
  { compiled: present, aliases, added }: PresentState,
  { after, compiled: { zones, kept } }: ComparedStates,
): Promise<readonly string[]> {
  const candidate = { configuration: after.configuration, zones }
  const changes = listChanges(present, candidate)
  if (changes.length === 0) return []
  // No client is located, so any client maps will do. Most zones are those of the candidate, and are not compiled again.
  const baseline = {
    ...files,
    isBaseline: true,
    hosts: present.configuration.hosts,
    ...(added && { added }),
    ...(kept && { before: kept }),
  }
  const read = await compileEverything(realMachine, baseline, { compile: () => present.geography })
  if ('refusal' in read) return []
  const earlier = withAliases(read, aliases, added)
  const back = new Set(listChanges(present, earlier))
  // A line such as "file a.zone changed" has no value, so both plans have it even if the candidate brings a third one.
  const further = new Set(listSettings(earlier, candidate))
  return changes.filter((line) => back.has(line) && !further.has(line))
}

/**
 * Lists the differences between two versions, in words. A list of addresses is one setting, so endpoints get lines of their own: two people
 * may edit the same pool.
 */
function listChanges(from: Version, to: Version): readonly string[] {
  const were = endpointsOf(from)
  const are = endpointsOf(to)
  return [
    ...[...were].flatMap((id) => (are.has(id) ? [] : `endpoint ${id} removed`)),
    ...[...are].flatMap((id) => (were.has(id) ? [] : `endpoint ${id} added`)),
    ...planRecords(from.zones, to.zones, Number.POSITIVE_INFINITY).records.flatMap(listRecords),
    ...listSettings(from, to),
  ]
}

function listSettings(from: Version, to: Version): readonly string[] {
  return compareSettings(from.configuration.settings, to.configuration.settings, false)
}

/** The ids of the endpoints in the files. Those of sources come and go without a change of the files. */
function endpointsOf({ configuration }: Version): ReadonlySet<string> {
  return new Set(configuration.endpoints.flatMap(({ endpoint }) => (endpoint.source === undefined ? endpoint.id : [])))
}

function listRecords({ name, type, before, after }: PlannedRecordsBody): readonly string[] {
  return [
    ...before.map((record) => `record ${name} ${type} ${record} removed`),
    ...after.map((record) => `record ${name} ${type} ${record} added`),
  ]
}
