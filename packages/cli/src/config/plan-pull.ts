import { hash } from 'node:crypto'
import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import type { ConfigBody } from '@windrose/api'
import {
  type LaidOutRevision,
  layOutRevision,
  MAIN_FILE,
  octetsOfText,
  outlineFile,
  packBareRevision,
  packTeam,
  storeTeamTexts,
  TEAM_FILE,
  type TeamTexts,
} from '@windrose/config'
import { BASE_FILES, FLEET_FILE, withPulledHeader } from '@windrose/provisioning'
import { describeFileError, readText } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'

/** What a pull does to a folder. Paths are relative to it. */
export interface PullPlan {
  readonly main: string
  /** The main file is the last: its first line speaks for all. */
  readonly writes: ReadonlyMap<string, Uint8Array>
  /** Files that a pattern of `include` would add to the revision. */
  readonly removals: readonly string[]
  /** The files to replace or remove that no pull has written: they may have somebody's work. */
  readonly saves: readonly string[]
  /** The folders of patterns, which must exist even if they are empty. */
  readonly folders: readonly string[]
  /** The next content of `PULLED_LIST`. */
  readonly pulled: Readonly<Record<string, string>>
}

/** The file with the hash of each file as a pull wrote it. */
export const PULLED_LIST = '.windrose-pulled.json'

/** Reads the folder and changes nothing. Throws a CommandFailure if a pull would touch anything but fleet settings in it. */
export function planPull(dir: string, revision: LaidOutRevision, from: Pick<ConfigBody, 'head' | 'content'>): PullPlan {
  try {
    return plan(dir, revision, from)
  } catch (error) {
    throw error instanceof CommandFailure ? error : refusal(`cannot read ${dir}: ${describeFileError(error)}`)
  }
}

function plan(dir: string, revision: LaidOutRevision, from: Pick<ConfigBody, 'head' | 'content'>): PullPlan {
  const { folders, isMatched } = revision
  const main = chooseMain(dir, (name) => revision.others.has(name) || isMatched(name))
  const wanted = new Map([...revision.others, [main, revision.main]])
  for (const name of [...wanted.keys(), ...folders, PULLED_LIST, ...BASE_FILES]) refuseLinks(dir, name)

  const pulled = readPulledList(join(dir, PULLED_LIST))
  const outline = outlineFile(join(dir, main))
  const configured = new Set(outline?.listFiles().map((path) => relative(dir, path)))
  const saves: string[] = []
  const replace = (name: string): void => {
    const path = join(dir, name)
    // It may be a key or a token of the server.
    const isKnown = name === main || configured.has(name) || pulled.has(name)
    if (!isKnown && outline === undefined && existsSync(join(dir, main))) {
      const why = `${join(dir, main)} cannot be read, so it is not known whether ${name} belongs to it`
      throw refusal(why, `correct what "windrose check ${join(dir, main)}" reports`)
    }
    if (!isKnown || !lstatSync(path).isFile())
      throw refusal(`${path} is in the way, and is not a plain file of ${main}`, 'move it away')
    if (pulled.get(name) !== hashOf(readFileSync(path))) saves.push(name)
  }

  const local = packLocal(join(dir, main), main)
  const writes = new Map<string, Uint8Array>()
  for (const [name, text] of wanted) {
    const path = join(dir, name)
    const before = existsSync(path) && lstatSync(path).isFile() ? readFileSync(path) : undefined
    // A file with the same settings keeps its comments.
    const isSame = before !== undefined && local.get(name) === text
    if (isSame && name !== main) continue
    const octets = octetsOfText(name === main ? withPulledHeader(isSame ? readText(path) : text, from) : text)
    if (before?.equals(octets)) continue
    if (!isSame && existsSync(path)) replace(name)
    if (!isSame || pulled.get(name) === hashOf(before)) pulled.set(name, hashOf(octets))
    writes.set(name, octets)
  }

  const removals = folders
    .flatMap((folder) =>
      existsSync(join(dir, folder)) ? readdirSync(join(dir, folder)).map((name) => join(folder, name)) : [],
    )
    .filter((name) => isMatched(name) && !wanted.has(name))
  for (const name of removals) {
    replace(name)
    pulled.delete(name)
  }
  return { main, writes, removals, saves, folders, pulled: Object.fromEntries(pulled) }
}

/** Like `planPull`, for the files of a team, whose main file is named after it. */
export function planTeamPull(dir: string, team: string, texts: TeamTexts): PullPlan {
  const main = `${team}.yaml`
  const { [TEAM_FILE]: text = '', ...others } = texts
  if (Object.hasOwn(others, main)) throw refusal(`the team uses the name ${main} for another file`)
  try {
    const wanted = [...Object.entries(others), [main, text] as const]
    for (const name of [...wanted.map(([path]) => path), PULLED_LIST, ...BASE_FILES]) refuseLinks(dir, name)
    const pulled = readPulledList(join(dir, PULLED_LIST))
    const packed = packTeam(join(dir, main))
    const local = ('files' in packed && storeTeamTexts(team, packed.files, [])) || {}
    // A file with the same settings keeps its comments.
    const changed = wanted.filter(([name, own]) => local[name === main ? TEAM_FILE : name] !== own)
    const writes = new Map(changed.map(([name, own]) => [name, octetsOfText(own)]))
    const saves = writes
      .keys()
      .filter((name) => existsSync(join(dir, name)) && pulled.get(name) !== hashOf(readFileSync(join(dir, name))))
      .toArray()
    for (const [name, octets] of writes) pulled.set(name, hashOf(octets))
    return { main, writes, removals: [], saves, folders: [], pulled: Object.fromEntries(pulled) }
  } catch (error) {
    throw error instanceof CommandFailure ? error : refusal(`cannot read ${dir}: ${describeFileError(error)}`)
  }
}

/** In a server's folder, this is the copy that its own file includes. */
function chooseMain(dir: string, isTaken: (name: string) => boolean): string {
  const own = join(dir, MAIN_FILE)
  const included = basename(outlineFile(own)?.fleetFile ?? MAIN_FILE)
  const names = included === MAIN_FILE ? [FLEET_FILE, MAIN_FILE] : [included]
  const main = names.find((name) => !isTaken(name))
  if (main === undefined) throw refusal(`the revision uses the name ${names[0]} for another file`)
  if (included === MAIN_FILE && main !== MAIN_FILE && existsSync(own)) {
    throw refusal(`${own} does not include all its fleet settings from one file, so a pull cannot bring it up to date`)
  }
  const [key] = Object.keys(outlineFile(join(dir, main))?.machineSettings ?? {})
  if (key !== undefined) throw refusal(`${join(dir, main)} has machine settings, such as "${key}"`)
  return main
}

function refuseLinks(dir: string, name: string): void {
  for (let part = name; part !== '.'; part = dirname(part)) {
    const path = join(dir, part)
    if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) throw refusal(`${path} is a link`, 'remove it')
  }
}

/** The texts that a pull would give if the files in the folder were applied. None if they have errors. */
function packLocal(file: string, main: string): ReadonlyMap<string, string> {
  const packed = packBareRevision(resolve(file))
  if ('problems' in packed) return new Map()
  const laidOut = layOutRevision(packed)
  return new Map([...laidOut.others, [main, laidOut.main]])
}

function readPulledList(file: string): Map<string, string> {
  try {
    return new Map(Object.entries(JSON.parse(readText(file))))
  } catch {
    // Then every file counts as edited.
    return new Map()
  }
}

function hashOf(octets: Uint8Array): string {
  return hash('sha256', octets, 'hex')
}

function refusal(why: string, advice?: string): CommandFailure {
  return new CommandFailure(
    `nothing written: ${why}; ${advice === undefined ? '' : `${advice}, or `}pull into another folder`,
  )
}
