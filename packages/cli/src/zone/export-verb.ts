import type { KeyObject } from 'node:crypto'
import { existsSync, fstatSync, globSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { readSavedRevision } from '@windrose/changes'
import { type ConfiguredZone, MAIN_FILE, type RevisionFiles } from '@windrose/config'
import { equalNames, formatName, formatRr, type Name, Rclass, Rtype, readMasterFile, readName } from '@windrose/dns'
import { dsRdata, signWithKey } from '@windrose/dnssec'
import { FLEET_FILE, FLEET_FOLDER, SHARED_FOLDER } from '@windrose/provisioning'
import { exportLeavingZone, exportZone } from '@windrose/snapshot'
import { readSavedEndpoints } from '@windrose/sources'
import { decodeText, readRegularFile, realDisk, realMachine } from '@windrose/system'
import { CommandFailure, ExitCode, endProgress, printNote, reportProblems, surroundings } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { ZONE_EXPORT } from '../verbs/manage.ts'
import { fromConfiguration } from '../what-if/from-configuration.ts'

/** `windrose zone export ZONE`: writes as fast as the output is read. */
export async function printZone({ config, zone, to }: InputOf<typeof ZONE_EXPORT>): Promise<void> {
  const inFolder = join(FLEET_FOLDER, FLEET_FILE)
  const file = config ?? (!existsSync(MAIN_FILE) && existsSync(inFolder) ? inFolder : MAIN_FILE)
  await fromConfiguration(async () => {
    const lines =
      to === undefined
        ? exportZone(
            realMachine,
            file,
            zone,
            (handle, data, algorithm) => signWithKey(handle as KeyObject, data, algorithm),
            reportProblems,
            readAdded,
            readRevision,
          )
        : await leavingLines(file, zone, readNameServers(to))
    // The zone itself may go to the terminal.
    if (!fstatSync(1).isFile()) endProgress()
    await pipeline(Readable.from(lines), surroundings().stdout, { end: false }).catch(
      (error: NodeJS.ErrnoException) => {
        // The reader has closed the pipe, as `head` does.
        if (error.code !== 'EPIPE') throw error
      },
    )
  })
}

/** The notes are shown, and also head the file: the person who imports it may be another. */
async function leavingLines(file: string, name: string, nameServers: readonly Name[]): Promise<string[]> {
  const { zone, records, notes } = await exportLeavingZone(file, name, nameServers, readAdded, readRevision)
  const all = [...(zone.hasDnssec ? formatDsStep(file, zone) : []), ...notes]
  for (const note of all) printNote(note)
  return [...all.map((note) => `; ${note}`), `$ORIGIN ${formatName(zone.apex)}`, ...records].map((line) => `${line}\n`)
}

/** In the folder of `init`, the public halves of the keys are enough to show the DS records. */
function formatDsStep(file: string, { apex, signing }: ConfiguredZone): string[] {
  const shared = join(dirname(file), '..', SHARED_FOLDER)
  const keys =
    signing?.records ??
    globSync('**/K*+*+*.key', { cwd: shared }).flatMap((path) => {
      const octets = readRegularFile(join(shared, path), 65_536)
      const text = 'problem' in octets ? '' : `$TTL 3600\n${decodeText(octets)}`
      return readMasterFile({ file: path, text, origin: apex }).records
    })
  // The last bit of the flags marks a key that a DS record may name: RFC 4034 section 2.1.1.
  const entries = keys.filter(
    ({ owner, rtype, rdata }) => rtype === Rtype.DNSKEY && equalNames(owner, apex) && (rdata[1]! & 1) === 1,
  )
  return [
    `FIRST remove the DS record of ${formatName(apex)} at the registrar, and wait two days before you change the name servers. Otherwise the domain stops resolving`,
    ...entries.map(({ rdata: dnskey }) => {
      const rdata = dsRdata(apex, { dnskey })
      return `  ${formatRr({ owner: apex, rtype: Rtype.DS, rclass: Rclass.IN, ttl: 3600, rdata })}`
    }),
  ]
}

const NAME_SERVERS_MAX = 13

function readNameServers(text: string): Name[] {
  const hosts = [...new Set(text.split(',').map((host) => host.trim().toLowerCase().replace(/\.$/, '')))]
  const names = hosts.map((host) => (/^([a-z\d-]+\.)+[a-z][a-z\d-]*$/.test(host) ? readName(`${host}.`) : undefined))
  if (hosts.length <= NAME_SERVERS_MAX && names.every((name) => name !== undefined && !('problem' in name)))
    return names as Name[]
  const expected = `expected up to ${NAME_SERVERS_MAX} name servers of the new provider, such as ns1.example.net,ns2.example.net`
  throw new CommandFailure(`invalid --to "${text}": ${expected}`, ExitCode.usage)
}

function readAdded(stateDir: string): ReturnType<typeof readSavedEndpoints> {
  return readSavedEndpoints(realMachine, stateDir, { info: warn, warn, error: warn })
}

function readRevision(stateDir: string): RevisionFiles | undefined {
  const saved = readSavedRevision(realDisk, stateDir)
  if (saved !== undefined && 'problem' in saved) throw new Error(`cannot read the applied revision: ${saved.problem}`)
  return saved
}

function warn(_fields: object, message: string): void {
  surroundings().stderr.write(`warning: ${message}\n`)
}
