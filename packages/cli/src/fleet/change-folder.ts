import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { FLEET_FILE } from '../config/pulled-header.ts'
import { CommandFailure } from '../exit-code.ts'
import type { DesignedServer } from '../init/design.ts'
import { type Member, machineOf } from '../init/member.ts'
import { FLEET_FOLDER, scalar } from '../init/print-configuration.ts'
import { type Change, changeMachine } from './change-machine.ts'
import { addItem, removeItem } from './edit-yaml.ts'
import { editZone, hasServer } from './edit-zone.ts'
import { Edits, parseSettings } from './edits.ts'
import type { Fleet } from './read-folder.ts'

export interface FolderChange {
  readonly edits: Edits
  /** The zones that the server joins or leaves. Each has a parent to tell. */
  readonly zones: readonly string[]
  /** Those of them whose files a person must change. */
  readonly zonesByHand: readonly string[]
}

/** Works a change into the folders of the machines of `others`, and into the fleet settings. `server` is the member, if it is one. */
export function changeFolder(others: Fleet, change: Change, server: DesignedServer | undefined): FolderChange {
  const { dir, zone } = others
  const [edits, members] = [new Edits(), [...others.servers, ...others.agents]]
  for (const member of members) changeMachine(edits, join(dir, machineOf(member)), change)
  const file = join(dir, FLEET_FOLDER, FLEET_FILE)
  edits.change(file, (text) => changeVantages(file, text, change, members))
  if (server === undefined) return { edits, zones: [], zonesByHand: [] }

  const hosts = { host: `${server.name}.${zone}`, model: `${others.servers[0]!.name}.${zone}` }
  const [edited, byHand] = [new Set<string>(), new Set<string>()]
  const { zones = {}, include } = existsSync(file) ? parseSettings(file) : {}
  for (const [key, settings] of Object.entries(zones ?? {})) {
    const [apex, records] = [key.toLowerCase().replace(/\.$/, ''), settings?.records]
    if (typeof records !== 'string') {
      byHand.add(apex)
      continue
    }
    edits.change(join(dir, FLEET_FOLDER, records), (text) => {
      if (change.joins !== undefined && hasServer(apex, text, hosts.host))
        throw new CommandFailure(
          `the zone ${apex} has a server ${hosts.host} already: give the new one another name, with NAME@SITE=ADDRESS`,
        )
      const after = editZone(apex, text, { ...hosts, addresses: change.joins && server.addresses })
      if (after !== text) (after === undefined ? byHand : edited).add(apex)
      return after ?? text
    })
  }
  if (!edited.has(zone)) byHand.add(zone)
  return {
    edits,
    zones: [...new Set([zone, ...edited, ...byHand])],
    zonesByHand: [...byHand, ...(include === undefined ? [] : ['the zones of included files and their parents'])],
  }
}

/** A vantage stays if it has settings of its own, or if an entry of `geo.networks` may name it. */
function changeVantages(
  file: string,
  text: string,
  { member: { vantage }, joins }: Change,
  others: readonly Member[],
): string {
  const { health, geo, include } = parseSettings(file, text)
  const vantages = health?.vantages ?? {}
  const path = ['health', 'vantages']
  if (joins !== undefined)
    return Object.hasOwn(vantages, vantage) ? text : addItem(text, path, `${scalar(vantage)}: {}`)
  const isNeeded = others.some((other) => other.vantage === vantage) || Object.keys(vantages[vantage] ?? {}).length > 0
  return isNeeded || (geo?.networks ?? include) !== undefined
    ? text
    : removeItem(text, path, Object.keys(vantages).indexOf(vantage))
}
