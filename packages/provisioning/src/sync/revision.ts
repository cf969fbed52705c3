import { join } from 'node:path'
import type { ConfigBody } from '@windrose/api'
import { layOutRevision, octetsOfText, packBareRevision } from '@windrose/config'
import { CommandFailure, userName } from '@windrose/terminal'
import { printableText } from '@windrose/text'
import type { PublishedMove } from '../folder/changes/change-settings.ts'
import { changeSettings, type MemberMove } from '../folder/changes/change-settings.ts'
import { FileEdits } from '../folder/edits/edits.ts'
import { type NewAddresses, replaceAddresses } from '../folder/edits/replace-addresses.ts'
import { FLEET_FOLDER } from '../folder/layout.ts'
import { type FleetMember, machineOf } from '../folder/member.ts'
import type { FleetFolder } from '../folder/read-folder.ts'
import { readBase, writeBase } from '../folder/revision/folder-base.ts'
import { layOut } from '../folder/revision/lay-out.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import type { Shell } from '../remote/shell.ts'
import { quoteForShell } from '../remote/ssh-session.ts'
import { changeWith } from '../remote/transfer.ts'

/* `fleet sync` never applies gslb/, which may be outdated or half edited. It makes its few edits in the revision in force. */

/** The revision in force on a server, with its files. */
export interface Revision {
  readonly body: ConfigBody
  /** By their paths in a pulled folder. */
  readonly texts: ReadonlyMap<string, string>
}

/** Fetches the revision in force from a server. Rejects with a CommandFailure. */
export async function fetchRevision(shell: Shell): Promise<Revision> {
  const output = String(await shell.read('windrose config show --json'))
  try {
    const body: ConfigBody = JSON.parse(output)
    const { main, others } = layOut(body)
    if (others.has(FLEET_FILE)) throw new Error(`it uses the name ${FLEET_FILE} for another file than the main one`)
    return { body, texts: new Map([...others, [FLEET_FILE, main]]) }
  } catch (error) {
    throw new CommandFailure(`cannot use the configuration in force: ${(error as Error).message}`)
  }
}

/** Whether gslb/ has the lines of a revision, in any order. A pull writes its own comments at the top. */
export function isInForce(dir: string, { texts }: Revision): boolean {
  const packed = packBareRevision(join(dir, FLEET_FOLDER, FLEET_FILE))
  if ('problems' in packed) return false
  const { main, others } = layOutRevision(packed)
  const own = new Map([...others, [FLEET_FILE, main]])
  const bodyOf = (text = ''): string => linesOf(text.replace(/^(#.*\r?\n)+/, ''))
  return own.size === texts.size && own.entries().every(([name, text]) => bodyOf(text) === bodyOf(texts.get(name)))
}

function linesOf(text: string): string {
  return text.split(/\r?\n/).filter(Boolean).sort().join('\n')
}

interface Edited {
  readonly moves: readonly PublishedMove[]
  /** The new texts. */
  readonly changed: ReadonlyMap<string, string>
  /** The servers that leave, with the files that still have their NS records. */
  readonly remnants: readonly { readonly member: FleetMember; readonly files: readonly string[] }[]
}

/** Edits the files of a revision for members that join or leave. `staying` are all members after these moves. */
export function editRevision(
  { texts }: Pick<Revision, 'texts'>,
  zone: string,
  moves: readonly MemberMove[],
  staying: readonly FleetMember[],
): Edited {
  const edited = new Map(texts)
  // A new server needs a model in the zone, which may be one that leaves. Only a namesake must leave first.
  const rankOf = ({ member, isJoining }: MemberMove): number =>
    isJoining ? 1 : staying.some((stayer) => machineOf(stayer) === machineOf(member)) ? 0 : 2
  const published = moves
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((move) => {
      let needsApply = false
      const change = (file: string, edit: (text: string) => string): void => {
        const before = edited.get(file)
        if (before !== undefined) edited.set(file, edit(before))
        needsApply ||= edited.get(file) !== before
      }
      const others = move.isJoining ? [...staying, ...moves.map(({ member }) => member)] : staying
      return { ...move, ...changeSettings({ files: { change }, dir: '.', zone }, move, others), needsApply }
    })
  // The records of a namesake are removed and added again, which may only move them.
  const changed = new Map(
    edited.entries().filter(([file, text]) => text !== texts.get(file) && linesOf(text) !== linesOf(texts.get(file)!)),
  )
  const remnants = moves
    .filter((move) => rankOf(move) === 2 && move.member.kind === 'server')
    .flatMap(({ member }) => {
      const record = new RegExp(`\\bNS[ \\t]+${`${member.name}.${zone}.`.replaceAll('.', '\\.')}(?!\\S)`, 'i')
      const files = [...edited].flatMap(([file, text]) => (record.test(text.replaceAll(/;.*/g, '')) ? file : []))
      return files.length === 0 ? [] : { member, files }
    })
  return {
    changed,
    remnants,
    moves: published.map((move) => ({ ...move, needsApply: move.needsApply && changed.size > 0 })),
  }
}

interface Publication {
  readonly moves: readonly MemberMove[]
  readonly staying: readonly FleetMember[]
  readonly reason: string
}

/** Applies a revision in which servers and agents have joined or left. */
export function publishMoves(
  shell: Shell,
  { dir, zone }: FleetFolder,
  { moves, staying, reason }: Publication,
): Promise<void> {
  const isInFolder = (): boolean => {
    const own = new FileEdits()
    for (const move of moves) changeSettings({ files: own, dir: join(dir, FLEET_FOLDER), zone }, move, staying)
    return own.files.length === 0
  }
  return publish(shell, dir, {
    edit: (revision) => editRevision(revision, zone, moves, staying).changed,
    isInFolder,
    reason,
  })
}

/** The texts of a revision that change with these addresses. */
export function editAddresses({ texts }: Revision, addresses: NewAddresses): ReadonlyMap<string, string> {
  const edited = [...texts].map(([path, text]) => [path, replaceAddresses(text, addresses)] as const)
  return new Map(edited.filter(([path, text]) => text !== texts.get(path)))
}

/** Applies a revision with the new addresses. */
export function publishAddresses(
  shell: Shell,
  { dir }: FleetFolder,
  addresses: NewAddresses,
  reason: string,
): Promise<void> {
  // `fleet move` has made the same edits in gslb/.
  return publish(shell, dir, { edit: (revision) => editAddresses(revision, addresses), isInFolder: () => true, reason })
}

interface RevisionEdit {
  /** Returns the texts that change. */
  edit(revision: Revision): ReadonlyMap<string, string>
  isInFolder(): boolean
  readonly reason: string
}

/** `apply` refuses a pulled folder after a colleague's change. The script covers the time before that pull. */
async function publish(shell: Shell, top: string, { edit, isInFolder, reason }: RevisionEdit): Promise<void> {
  const revision = await fetchRevision(shell)
  const changed = edit(revision)
  if (changed.size === 0) return
  const files = new Map(changed.entries().map(([path, text]) => [`edited/${path}`, { content: octetsOfText(text) }]))
  const script = `pulled=$(windrose config pull "$dir/pulled" --json)
echo "$pulled" | grep -qF ${quoteForShell(`"head": ${JSON.stringify(revision.body.head)}`)} || { echo "another apply came in between"; exit 1; }
cp -rT "$dir/edited" "$dir/pulled"
windrose apply "$dir/pulled/${FLEET_FILE}" --yes --reason ${quoteForShell(printableText(`${reason} (fleet sync by ${userName()})`, 200))}`
  await changeWith(shell, files, script)

  // The operator's next apply from a pulled gslb/ must not be refused for edits that the folder has.
  const dir = join(top, FLEET_FOLDER)
  const base = readBase(dir)
  if (base === undefined || (base.rollout?.content ?? null) !== revision.body.content) return
  const { rollout, content } = (await fetchRevision(shell)).body
  if (isInFolder() && rollout?.reason.startsWith(reason)) writeBase(dir, { ...base, rollout: { ...rollout, content } })
}
