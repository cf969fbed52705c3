import { readConfiguration } from '@windrose/config'
import { type Problem, printName, printRr } from '@windrose/dns'
import type { Sign } from '@windrose/nameserver'
import { copyRecords } from '@windrose/transfer'
import { ConfigurationRefused } from '../start-refused.ts'
import { copyZone, findLostNames } from './copy-zones.ts'
import { readSerials } from './zone-serials.ts'

/**
 * The lines of a master file with the zone as secondaries get it, with signatures if the zone is signed. Throws
 * ConfigurationRefused, or an error that lists the zones if there is none with this name. `warn` is called with steered names
 * that the copy lacks.
 */
export async function* exportZone(
  file: string,
  name: string,
  sign: Sign,
  warn: (problems: readonly Problem[]) => void,
): AsyncGenerator<string, undefined> {
  const { configuration, zones, problems } = await readConfiguration(file)
  if (configuration === undefined) throw new ConfigurationRefused(problems)
  const { services, stateDir } = configuration
  const wanted = name.toLowerCase().replace(/\.?$/, '.')
  const zone = zones.find(({ apex }) => printName(apex).toLowerCase() === wanted)
  if (zone === undefined) {
    const known = zones.map(({ apex }) => printName(apex)).join(', ')
    throw new Error(`no zone ${wanted} in ${file}: expected one of ${known}`)
  }
  const lost = findLostNames(zone, services)
  if (lost.length > 0) warn(lost)
  const now = Math.floor(Date.now() / 1000)
  for (const rrset of copyRecords(copyZone(zone, services, readSerials(stateDir, now), now), sign, now)) {
    yield rrset.map((record) => `${printRr(record)}\n`).join('')
  }
  return undefined
}
