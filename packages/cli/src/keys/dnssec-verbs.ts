import { existsSync, mkdirSync, statSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { formatName, formatRdata, type Name, Rtype, readName } from '@windrose/dns'
import {
  ALGORITHMS,
  DNSKEY_TTL,
  dsRdata,
  type KeyTimes,
  keyState,
  makeZoneKey,
  readKeyFolder,
  readZoneKey,
  toKeyFileTexts,
  type ZoneKey,
} from '@windrose/dnssec'
import { isFleetFolder, SHARED_FOLDER } from '@windrose/provisioning'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, formatColumns, print, printNote, readTextFile } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { DNSSEC_DS, DNSSEC_GENERATE, DNSSEC_IMPORT, DNSSEC_LIST, DNSSEC_ROLLOVER } from '../verbs/manage.ts'

const DAY_SECONDS = 86_400

/** Creates the first key of a zone. It signs after the next reload. */
export function generateKey({ zone, dir, algorithm }: InputOf<typeof DNSSEC_GENERATE>): void {
  const apex = apexOf(zone)
  if (existsSync(dir) && inUse(keysOf(apex, dir)).length > 0) {
    throw new CommandFailure(`${formatName(apex)} has a key in ${dir}: replace it with "windrose keys dnssec rollover"`)
  }
  const now = nowSeconds()
  // Servers whose clocks are behind must find it active too.
  const start = now - DAY_SECONDS
  const key = makeZoneKey(apex, ALGORITHMS[algorithm], { Created: now, Publish: start, Activate: start })
  writeKey(key, dir)
  printNote(
    isShared(dir)
      ? `1. give the zone "dnssec: { keys: ${relative(SHARED_FOLDER, dir)} }" in gslb/, run "windrose fleet sync", and apply gslb/`
      : `1. copy ${dir} to every server, give the zone "dnssec: { keys: ${dir} }" there, and apply that; with "revisions: off", reload`,
  )
  printNote('2. when all of them sign, add this record to the parent zone:')
  print(dsLine(key))
}

/** Copies a key with its dates from files of BIND. */
export function importKey({ file, dir }: InputOf<typeof DNSSEC_IMPORT>): void {
  const path = file.replace(/\.(key|private)$/, '')
  const texts = { publicText: readTextFile(`${path}.key`), privateText: readTextFile(`${path}.private`) }
  const key = readZoneKey(basename(path), texts.publicText, texts.privateText)
  if ('problem' in key) throw new CommandFailure(`${path}: ${key.problem}`)
  writeKey(key, dir, { texts })
}

/** `windrose keys dnssec list`: prints the keys of a zone with their states and dates. */
export function listZoneKeys({ zone, dir }: InputOf<typeof DNSSEC_LIST>): void {
  const now = nowSeconds()
  const rows = keysOf(apexOf(zone), dir).map(({ name, isEntry, times }) => [
    name,
    isEntry ? 'DS' : '',
    keyState(times, now),
    ...[times.Publish, times.Activate, times.Inactive, times.Delete].map(formatDate),
  ])
  print(formatColumns(['KEY', 'IN PARENT', 'STATE', 'PUBLISHED', 'SIGNS FROM', 'UNTIL', 'WITHDRAWN'], rows))
}

/** Prints the DS records that CDS records offer to the parent (RFC 7344). */
export function printDs({ zone, dir }: InputOf<typeof DNSSEC_DS>): void {
  const now = nowSeconds()
  const keys = keysOf(apexOf(zone), dir).filter(({ isEntry, times }) => isEntry && keyState(times, now) === 'active')
  if (keys.length === 0) throw new CommandFailure(`${dir} has no active key for ${zone}`)
  for (const key of keys) print(dsLine(key))
}

/** `windrose keys dnssec rollover`. */
export function rollOver({ zone, dir, algorithm, finish }: InputOf<typeof DNSSEC_ROLLOVER>): void {
  if (finish) finishRollover(zone, dir)
  else startRollover(zone, dir, algorithm)
}

/**
 * Publishes a new key at once. It replaces the old ones for signing after a day, when every resolver can know it; with another
 * algorithm, both sign all the time. All keys stay in the zone until finishRollover, so the DS record can be changed at any time
 * in between.
 */
function startRollover(zone: string, dir: string, algorithm?: keyof typeof ALGORITHMS): void {
  const apex = apexOf(zone)
  const now = nowSeconds()
  const keys = inUse(keysOf(apex, dir))
  const active = keys.filter(({ times }) => keyState(times, now) === 'active')
  const old = active.find(({ isEntry }) => isEntry) ?? active[0]
  if (old === undefined)
    throw new CommandFailure(`${dir} has no active key for ${zone}: create one with "windrose keys dnssec generate"`)
  const other = keys.find((key) => !active.includes(key))
  if (other !== undefined) {
    const { next, retired, leaving } = rolloverOf(keys, now)
    let why = `${zone} also has the key ${other.name}, which does not sign: remove its files first`
    if (next !== undefined || retired.length > 0) {
      why = `a rollover of ${zone} is in progress: end it with --finish when the parent zone has the new DS record`
    } else if (leaving !== undefined) {
      why = `the old key of ${zone} leaves the zone on ${formatDate(leaving.times.Delete)}: begin the next rollover then`
    }
    throw new CommandFailure(why)
  }
  const change = now + DAY_SECONDS
  const times = { Created: now, Publish: now, Activate: change }
  const key = makeZoneKey(apex, algorithm === undefined ? old.algorithm : ALGORITHMS[algorithm], times)
  writeKey(key, dir, { like: old })
  for (const oldKey of active) {
    // A date that another signer has planned for the removal must not come before the parent has the new DS record.
    const { Delete: _, ...kept } = oldKey.times
    writeKey({ ...oldKey, times: { ...kept, Inactive: change } }, dir)
  }
  // Resolvers must have seen the new key when it begins to sign (RFC 6781, 4.1.1.1). The second TTL is for slow reloads.
  printNote(`1. before ${formatDate(change - 2 * DNSKEY_TTL)}: ${howToDeploy(dir)}`)
  printNote(`2. after ${formatDate(change)}: replace the DS record in the parent zone by the one below`)
  printNote(`3. when the parent zone has it: windrose keys dnssec rollover ${zone} --dir ${dir} --finish`)
  print(dsLine(key))
}

/** Withdraws the old key when the old DS record has expired in all resolvers. */
function finishRollover(zone: string, dir: string): void {
  const now = nowSeconds()
  const keys = inUse(keysOf(apexOf(zone), dir))
  const { next, retired, leaving } = rolloverOf(keys, now)
  if (retired.length === 0) {
    let why = 'no rollover is in progress'
    if (next !== undefined) why = `the new key signs from ${formatDate(next.times.Activate)}`
    else if (leaving !== undefined) why = `the old key leaves the zone on ${formatDate(leaving.times.Delete)}`
    throw new CommandFailure(`nothing to finish for ${zone}: ${why}`)
  }
  const end = now + 2 * DAY_SECONDS
  for (const key of retired) writeKey({ ...key, times: { ...key.times, Delete: end } }, dir)
  printNote(`${howToDeploy(dir)}: the old key is withdrawn on ${formatDate(end)}`)
}

/** Whether `fleet sync` carries this folder. */
function isShared(dir: string): boolean {
  return !relative(SHARED_FOLDER, dir).startsWith('..') && isFleetFolder('.')
}

function howToDeploy(dir: string): string {
  return isShared(dir) ? 'run "windrose fleet sync"' : `copy ${dir} to every server and reload`
}

/** The key that will sign, old keys that stay until --finish, and one that it has withdrawn but that is still in the zone. */
function rolloverOf(keys: readonly ZoneKey[], now: number) {
  const old = keys.filter(({ times }) => keyState(times, now) === 'retired')
  return {
    next: keys.find(({ times: { Activate = now } }) => Activate > now),
    retired: old.filter(({ times }) => times.Delete === undefined),
    leaving: old.find(({ times }) => times.Delete !== undefined),
  }
}

function inUse(keys: readonly ZoneKey[]): readonly ZoneKey[] {
  return keys.filter(({ times }) => keyState(times, nowSeconds()) !== 'deleted')
}

function keysOf(apex: Name, dir: string): readonly ZoneKey[] {
  const keys = readKeyFolder(dir, apex)
  if ('problem' in keys) throw new CommandFailure(`${keys.problem}; ${keys.hint}`)
  return keys
}

function apexOf(zone: string): Name {
  const apex = readName(zone.endsWith('.') ? zone : `${zone}.`)
  if ('problem' in apex) throw new CommandFailure(`invalid zone "${zone}": ${apex.problem}`, ExitCode.usage)
  return apex
}

/**
 * Readers find either the old files or the new ones. The private half is written first, because a key without it is refused. Root
 * gives both to the owner of the key `like`, or of the folder if there is none: the server does not run as root.
 */
function writeKey(key: ZoneKey, dir: string, { texts = toKeyFileTexts(key), like = key } = {}): void {
  try {
    mkdirSync(dir, { recursive: true })
    const model = join(dir, `${like.name}.private`)
    const { uid, gid } = statSync(existsSync(model) ? model : dir)
    const owner = process.getuid?.() === 0 ? { uid, gid } : {}
    replaceFileSync(join(dir, `${key.name}.private`), texts.privateText, { mode: 0o600, ...owner })
    replaceFileSync(join(dir, `${key.name}.key`), texts.publicText, { mode: 0o644, ...owner })
  } catch (error) {
    throw new CommandFailure(`cannot write to ${dir}: ${(error as Error).message}`)
  }
  printNote(`wrote ${join(dir, key.name)}.key and .private`)
}

function dsLine(key: ZoneKey): string {
  return `${formatName(key.zone)} IN DS ${formatRdata(Rtype.DS, dsRdata(key.zone, key))}`
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1000)
}

function formatDate(seconds: KeyTimes[keyof KeyTimes]): string {
  return seconds === undefined ? '' : `${new Date(seconds * 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`
}
