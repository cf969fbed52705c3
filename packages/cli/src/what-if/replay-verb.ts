import { resolve } from 'node:path'
import type {
  ChangedAspect,
  ReplayBody,
  ReplayedAnswerBody,
  ReplayedChangeBody,
  ReplayedNameBody,
  ReplayRequest,
} from '@windrose/api'
import {
  CommandFailure,
  ExitCode,
  paint,
  print,
  printJson,
  printNote,
  progress,
  streamTextFile,
} from '@windrose/terminal'
import { formatAlignedPercent, formatLargeNumber } from '@windrose/text'
import { DIFFERENT_QUERIES_MAX, replayFromFile } from '@windrose/what-if'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { REPLAY } from '../verbs/inspect.ts'
import { fromConfiguration, fromServer } from './from-configuration.ts'
import { badLinesOf, readQueries, reportBadLines } from './read-queries.ts'

/** `windrose replay`. Returns the exit code: `refused` if any answer changes or a line is unreadable. Without a usable query it fails. */
export async function replay(input: InputOf<typeof REPLAY>): Promise<ExitCode> {
  const client = clientOf(input)
  const { file, current, json } = input
  progress('replaying the queries')
  const candidate = resolve(input.candidate)
  const body =
    current === undefined
      ? await replayAtServer(client, file, candidate)
      : await fromConfiguration(() =>
          replayFromFile(current, { config: candidate, queries: streamTextFile(file, ExitCode.unreachable) }),
        )
  const code = reportBadLines(file, body)
  if (body.queries === 0) throw new CommandFailure(`${file} has no usable query: nothing was compared`)
  if (body.outside === body.queries) printNote(`warning: no query in ${file} is for a name in your zones`)
  if (json) printJson(body)
  else print(replayText(body, file))
  return body.changed > 0 ? ExitCode.refused : code
}

/** A sample could miss a change, so a log that does not fit into a request is refused. */
async function replayAtServer(client: ControlClient, file: string, config: string): Promise<ReplayBody> {
  const log = await readQueries(file)
  if (log.oneIn > 1) {
    const limit = `more than ${DIFFERENT_QUERIES_MAX} different queries, which is the limit of a server`
    throw new CommandFailure(`${file} has ${limit}: compare with --current FILE, which takes logs of any size`)
  }
  const request: ReplayRequest = { config, queries: log.text }
  const without = 'or compare two files with --current FILE'
  const body = await fromServer(client, request, (...sent) => client.call('POST /api/v1/replay', ...sent), without)
  return { ...body, ...badLinesOf(log) }
}

/** Formats a replay: how many answers change, and for each name from what to what. `file` is the path of the queries. */
function replayText(body: ReplayBody, file: string): string {
  const { before, after, queries, changed, aspects, names, notes, seconds } = body
  const changing = names.filter((name) => name.changed > 0)
  const what = ASPECTS.filter((aspect) => aspects[aspect] > 0).map(
    (aspect) => `${aspect} ${formatLargeNumber(aspects[aspect])}`,
  )
  const head = `${formatLargeNumber(changed)} of ${formatLargeNumber(queries)} queries get a different answer`
  return [
    `${before.file}, revision ${before.revision} -> ${after.file}, revision ${after.revision}`,
    `${paint('bold', head)}${what.length === 0 ? '' : `: ${what.join(', ')}`}`,
    ...changing.slice(0, NAMES_SHOWN).map((name) => `\n${nameText(name, file)}`),
    ...(changing.length > NAMES_SHOWN ? [`\nand ${changing.length - NAMES_SHOWN} more names`] : []),
    ...notes.map((note) => `note: ${note}`),
    `${seconds.toFixed(2)} s`,
  ].join('\n')
}

const ASPECTS: readonly ChangedAspect[] = ['rcode', 'records', 'ttl', 'scope']
const NAMES_SHOWN = 20
const CHANGES_SHOWN = 5

function nameText({ name, type, queries, changed, changes, changesLeftOut }: ReplayedNameBody, file: string): string {
  const more = changes.length + changesLeftOut - CHANGES_SHOWN
  return [
    `${paint('bold', `${name} ${type}`)}: ${formatLargeNumber(changed)} of ${formatLargeNumber(queries)} queries`,
    ...changes.slice(0, CHANGES_SHOWN).map((change) => changeText(change, file)),
    ...(more > 0 ? [`  and ${more} more kinds of change`] : []),
  ].join('\n')
}

function changeText({ aspects, queries, from, to, examples }: ReplayedChangeBody, file: string): string {
  const shown = examples.map(({ line, client, resolver }) => `${client ?? `resolver ${resolver}`} (${file}:${line})`)
  return [
    `  ${formatLargeNumber(queries)} queries, for example from ${shown.join(', ')}`,
    ...aspects.map((aspect) => `    ${aspect.padEnd(8)} ${formatAspect(aspect, from)} -> ${formatAspect(aspect, to)}`),
  ].join('\n')
}

function formatAspect(aspect: ChangedAspect, answer: ReplayedAnswerBody): string {
  switch (aspect) {
    case 'rcode':
      return answer.rcode ?? ''
    case 'records':
      return (answer.records ?? []).map(formatRecords).join(' | ') || 'no records'
    case 'ttl':
      return answer.ttl == null ? 'none' : `${answer.ttl} s`
    case 'scope':
      return answer.scope == null ? 'none' : `/${answer.scope}`
  }
}

function formatRecords({ share, set }: { readonly share: number; readonly set: readonly string[] }): string {
  const records = set.length === 0 ? 'no records' : set.join(', ')
  return share === 1 ? records : `${formatAlignedPercent(share)} ${records}`
}
