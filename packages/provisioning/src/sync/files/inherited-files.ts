import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { octetsOfText, readDocument } from '@windrose/config'
import { fromInside, storeUrl } from '../../folder/addresses.ts'
import { changeOptions } from '../../folder/changes/change-machine.ts'
import { isZoneKey } from '../../folder/derived/sources.ts'
import { formatTokenList } from '../../folder/derived/token-list.ts'
import { parseSettings, storeUrlsOf, takesRevisions } from '../../folder/edits/edits.ts'
import { fileDigest } from '../../folder/file-content.ts'
import { CA_FILE, KEY_FILE, OWN_FILE, pathBelowEtc } from '../../folder/layout.ts'
import { AGENT_PATH, isLitter, readMachineFolder } from '../../folder/machine-folder.ts'
import { adaptOwnFile, modelIn, ownFilesOf } from '../../folder/new-folder.ts'
import { type FolderServer, isServer } from '../../folder/read-folder.ts'
import { REMOVED_FILE } from '../../folder/removed-keys.ts'
import { FLEET_FILE, withPulledHeader } from '../../folder/revision/pulled-header.ts'
import { STORE_FILE } from '../../folder/store-files.ts'
import {
  type CarriedFile,
  type CarriedFiles,
  fetchFiles,
  fetchInstalled,
  fileOf,
  loadFiles,
  textIn,
} from '../../remote/transfer.ts'
import type { SyncPlan } from '../plan.ts'
import { fetchRevision } from '../revision.ts'
import type { SeenMachine } from '../survey.ts'
import { compareFiles } from './compare-files.ts'
import { tokensFor } from './plan-tokens.ts'

/** These say whom the fleet trusts, so no folder has a say in them. */
const OF_FLEET = [KEY_FILE, CA_FILE, REMOVED_FILE]

/** What a new machine gets in place of its folder's `files`: tokens, keys, settings and Redis users as the running fleet has them. */
export async function fetchShared(machine: SeenMachine, files: CarriedFiles, plan: SyncPlan): Promise<CarriedFiles> {
  const { member } = machine
  const { model } = plan
  if (model === undefined) return new Map()
  const { shell } = model.state
  const server = model.member as FolderServer
  // An edit that the model is about to get must reach the new machine too.
  const due = compareFiles(model).edited.filter((path) =>
    isServer(member) ? path.startsWith('windrose/') && !isZoneKey(path) : path === CA_FILE,
  )
  const installed = new Map([
    ...(isServer(member) ? await fetchInstalled(shell) : []),
    ...(await fetchFiles(shell, [OWN_FILE, ...OF_FLEET])),
    ...loadFiles(readMachineFolder(model.folder).files.filter(({ path }) => due.includes(path))),
    ...(isServer(member) ? await fetchInForce(model) : []),
  ])
  const living = { server, file: `/etc/${OWN_FILE} on ${model.name}`, text: textIn(installed, OWN_FILE) }
  const settings = parseSettings(living.file, living.text)
  const own = [living, ...(isServer(member) ? [modelIn(machine.folder, member)] : [])]
    .flatMap(ownFilesOf)
    .map((path) => `windrose/${path}`)
  const shared = new Map(
    installed
      .entries()
      .filter(
        ([path]) =>
          OF_FLEET.includes(path) ||
          !(own.includes(path) || path.split('/').some(isLitter) || isOnlyHere(machine, path, files.get(path), plan)),
      ),
  )

  if (!isServer(member)) {
    const filed = storeUrlsOf(parseSettings(join(model.folder, OWN_FILE)))
    const newer = storeUrlsOf(settings).filter(
      (url) => !filed.includes(url) && url !== storeUrl(fromInside(server)) && STORE_OF_INIT.test(url),
    )
    return shared.set(
      AGENT_PATH,
      fileOf(newer.reduce((text, url) => changeOptions(text, url, true), textIn(files, AGENT_PATH))),
    )
  }
  const tokens = pathBelowEtc(settings.control?.tokens)
  if (tokens !== undefined) shared.set(tokens, fileOf(formatTokenList(tokensFor(machine, plan.foundTokens))))
  const [filed, present] = [modelIn(model.folder, server), living].map(
    (source) => adaptOwnFile(source, member, false).text,
  )
  shared.set(OWN_FILE, fileOf(repeatEdits(textIn(files, OWN_FILE), filed!, present!)))
  const withStore = [model, ...plan.serving].find((serving) => serving.member.store !== undefined)
  if (member.store === undefined || withStore === undefined) return shared
  const users = textIn(await fetchFiles(withStore.state.shell, [STORE_FILE]), STORE_FILE).match(USERS) ?? []
  return shared.set(
    STORE_FILE,
    fileOf(`${[textIn(files, STORE_FILE).replaceAll(USERS, '').trimEnd(), ...users].join('\n')}\n`),
  )
}

/** The model's own copy of the fleet settings may be that of its first day. Empty if that copy is in force. */
async function fetchInForce({ state: { shell, settings } }: SeenMachine): Promise<CarriedFiles> {
  if (settings.include !== FLEET_FILE || !takesRevisions(settings)) return new Map()
  const { body, texts } = await fetchRevision(shell)
  const contentOf = (name: string, text: string): Uint8Array =>
    octetsOfText(name === FLEET_FILE ? withPulledHeader(text, body) : text)
  return new Map(
    body.content === null
      ? []
      : [...texts].map(([name, text]) => [`windrose/${name}`, { content: contentOf(name, text) }]),
  )
}

const USERS = /^user windrose-.*/gm
const STORE_OF_INIT = /^rediss:\/\/[\da-f.:[\]]+$/

/** A file that no other folder has is meant for this machine alone, such as the URL of its heartbeat. */
function isOnlyHere(
  machine: SeenMachine,
  path: string,
  file: CarriedFile | undefined,
  { members, leavers }: SyncPlan,
): boolean {
  if (file === undefined) return false
  const copies = [...members, ...leavers].filter((other) => other !== machine).map(({ folder }) => join(folder, path))
  return !copies.some((copy) => existsSync(copy) && fileDigest(readFileSync(copy)) === fileDigest(file.content))
}

/** Repeats in a YAML text what was changed from `before` to `after`, except where that text has a value of its own. */
export function repeatEdits(text: string, before: string, after: string): string {
  const [ours, base, theirs] = [text, before, after].map((yaml) => parseSettings(OWN_FILE, yaml))
  if (isDeepStrictEqual(base, theirs)) return text
  if (isDeepStrictEqual(base, ours)) return after
  const { yaml } = readDocument(OWN_FILE, text).document!
  const merge = (path: readonly string[], own: unknown, old: unknown, now: unknown): void => {
    if (isMapping(own) && isMapping(now)) {
      const former = isMapping(old) ? old : {}
      for (const key of Object.keys({ ...former, ...now })) merge([...path, key], own[key], former[key], now[key])
    } else if (isDeepStrictEqual(own, old) && !isDeepStrictEqual(own, now)) {
      if (now === undefined) yaml.deleteIn(path)
      else yaml.setIn(path, yaml.createNode(now))
    }
  }
  merge([], ours, base, theirs)
  return yaml.toString({ lineWidth: 0 })
}

function isMapping(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
