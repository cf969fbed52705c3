import { accessSync, constants } from 'node:fs'
import { resolve } from 'node:path'
import { describeFileError } from '@windrose/system'
import { formatFirst, matchGlob } from '@windrose/text'
import { type Compilation, reportAtKey, reportError, reportFinding } from '../compilation.ts'
import type { Configuration, NotifyTarget, ReceiverFile, ReceiverUrl } from '../configuration.ts'
import { readOwnFile, readSecretFile } from '../files/own-file.ts'
import { teamOfService } from '../ownership/team-of-service.ts'
import { NOTIFY_DEFAULTS } from '../schema/notify.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'
import { withReceiverDefaults } from './receiver-defaults.ts'
import { compileAuth, compileHeaders, loadReceiverFile } from './receiver-headers.ts'
import {
  type ReceiverValue,
  readMailServer,
  readReceiverAuthorities,
  readReceiverUrl,
  readRoutingKey,
  readUrlFile,
} from './receiver-values.ts'

type Entry = Compilation['settings']['notify'][number]
type Known = Pick<Configuration, 'services' | 'templates' | 'hosts' | 'teams'>

/** Where messages about incidents and heartbeats are sent. */
export function compileNotify(compilation: Compilation, known: Known): Pick<Configuration, 'notify' | 'heartbeats'> {
  const heartbeats: ReceiverUrl[] = []
  const written = compilation.settings.notify.flatMap((entry, i): NotifyTarget[] => {
    const path = ['notify', i]
    const { url, url_file: urlFile, command, format, labels, from, to, services, team, problems, failovers } = entry
    const addresses = [url, urlFile, command].filter((address) => address !== undefined).length
    if (addresses > 1 || (addresses === 0 && format !== 'pagerduty')) {
      reportError(compilation, path, 'expected either "url", "url_file" or "command"')
      return []
    }
    if (labels !== undefined) checkLabels(compilation, [...path, 'labels'], labels, format)
    checkKeys(compilation, path, entry)
    if (format === 'heartbeat') {
      heartbeats.push(compileUrl(compilation, path, entry))
      return []
    }
    warnOfUnmatched(compilation, path, entry, known)
    const target: NotifyTarget =
      command === undefined
        ? {
            kind: 'url',
            format: format ?? NOTIFY_DEFAULTS.format,
            ...compileUrl(compilation, path, entry),
            ...(labels && { labels }),
            ...(from && to && { envelope: { from, to } }),
          }
        : { kind: 'command', command: findCommand(compilation, path, command) }
    const wait = entry.page_after !== undefined && { pageAfterMs: entry.page_after }
    const scope = { ...(services && { services }), ...(team !== undefined && { team }) }
    return [{ ...target, ...scope, ...(problems && { problems }), ...(failovers && { failovers }), ...wait }]
  })
  const notify = withReceiverDefaults(written)
  if (heartbeats.length === 0) return { notify }
  if (notify.length === 0) {
    const message = 'no heartbeat is sent, because this server can page nobody'
    reportAtKey(compilation, {
      severity: 'warning',
      path: ['notify'],
      message,
      hint: 'add a receiver of another format',
    })
  }
  return { notify, heartbeats }
}

function compileUrl(
  compilation: Compilation,
  path: DocumentPath,
  entry: Entry,
): ReceiverUrl & { readonly routingKey?: ReceiverFile } {
  const load = (
    key: keyof Entry & `${string}_file`,
    read: (text: string) => ReceiverValue,
  ): ReceiverFile | undefined => {
    const name = entry[key]
    if (name === undefined) return undefined
    return loadReceiverFile(compilation, [...path, key], name, read, key === 'ca_file' ? readOwnFile : readSecretFile)
  }
  const { url = NOTIFY_DEFAULTS.pagerDutyUrl } = entry
  const isMail = entry.format === 'email' && entry.url !== undefined
  const read = isMail ? readMailServer(url) : readReceiverUrl(url)
  const example = isMail ? 'smtp://mail.example.com:587' : 'https://hooks.example.com/oncall'
  if ('problem' in read) reportError(compilation, [...path, 'url'], read.problem, `for example ${example}`)
  const inFile = load('url_file', readUrlFile)
  const routingKey = load('routing_key_file', readRoutingKey)
  const ca = load('ca_file', readReceiverAuthorities)
  const auth = compileAuth(compilation, path, entry)
  const headers = compileHeaders(compilation, path, entry)
  return {
    ...(inFile === undefined ? { url } : { urlFile: inFile.file, loadedUrl: inFile.text }),
    ...(routingKey && { routingKey }),
    ...(ca && { ca }),
    ...(auth && { auth }),
    ...(headers && { headers }),
  }
}

/** Refuses keys that do not go together. */
function checkKeys(compilation: Compilation, path: DocumentPath, entry: Entry): void {
  const refuse = (key: keyof Entry, message: string): void => {
    if (entry[key] !== undefined) reportAtKey(compilation, { severity: 'error', path: [...path, key], message })
  }
  const isCommand = entry.command !== undefined
  if (isCommand) refuse('format', '"format" is for URLs: a command gets JSON')
  if (isCommand) for (const key of ['auth', 'headers'] as const) refuse(key, `"${key}" is for URLs: remove it`)
  if (isCommand || /^http:/i.test(entry.url ?? ''))
    refuse('ca_file', '"ca_file" is for https:// URLs: use one, or remove it')
  if (entry.format === 'heartbeat') {
    for (const key of ['services', 'team', 'problems', 'failovers', 'page_after'] as const)
      refuse(key, `a heartbeat gets no notifications: remove "${key}"`)
  }
  if (entry.format === 'email') checkMailKeys(entry, refuse)
  else
    for (const key of ['from', 'to'] as const) refuse(key, `"${key}" is for email: add "format: email", or remove it`)
  if (entry.format !== 'pagerduty')
    refuse('routing_key_file', '"routing_key_file" is for PagerDuty: add "format: pagerduty", or remove it')
  else if (entry.routing_key_file === undefined)
    refuse('format', 'PagerDuty needs an integration key: add "routing_key_file"')
}

function checkMailKeys({ from, to, auth }: Entry, refuse: (key: keyof Entry, message: string) => void): void {
  if (from === undefined || to === undefined) refuse('format', 'email needs two addresses: set "from" and "to"')
  refuse('url_file', 'email takes its server from "url", and its login from "auth": remove "url_file"')
  refuse('headers', '"headers" is for HTTP: remove it')
  if (auth?.token_file !== undefined) refuse('auth', 'a mail server takes no token: set "user" and "password_file"')
}

/** It is only a warning, because a revision may remove a service or a team without knowing the receivers of each machine. */
function warnOfUnmatched(
  compilation: Compilation,
  path: DocumentPath,
  { services: patterns = [], team }: Entry,
  known: Known,
): void {
  if (lacksTeam(team, known)) {
    const hint = 'name a team of "teams"'
    reportFinding(compilation, {
      severity: 'warning',
      path: [...path, 'team'],
      message: `there is no team "${team}"`,
      hint,
    })
    return
  }
  for (const [i, pattern] of patterns.entries()) {
    if (matchesService(pattern, team, known)) continue
    const hint = 'name a service of "services"; "*" stands for any characters'
    const message = `"${pattern}" matches no service${formatOwner(team)}`
    reportFinding(compilation, { severity: 'warning', path: [...path, 'services', i], message, hint })
  }
}

/** Why a receiver would miss pages that it is meant to get, if so: a misspelt or renamed service or team pages nobody. */
export function findServicesProblem({ services = [], team }: NotifyTarget, known: Known): string | undefined {
  if (lacksTeam(team, known)) return `there is no team "${team}": correct "team" of the receiver`
  const unknown = services.filter((pattern) => !matchesService(pattern, team, known)).map((pattern) => `"${pattern}"`)
  return unknown.length === 0
    ? undefined
    : `no service${formatOwner(team)} matches ${formatFirst(unknown, 3)} in "services" of the receiver`
}

function lacksTeam(team: string | undefined, { teams = [] }: Known): boolean {
  return team !== undefined && !teams.some(({ name }) => name === team)
}

function formatOwner(team: string | undefined): string {
  return team === undefined ? '' : ` of team ${team}`
}

/** Whether a receiver gets the outages of a service. */
export function receivesService({ services, team }: NotifyTarget, service: string, known: Known): boolean {
  return isOfTeam(service, team, known) && (services?.some((pattern) => matchGlob(pattern, service)) ?? true)
}

/** Without a team, every service counts. */
function isOfTeam(service: string, team: string | undefined, known: Known): boolean {
  return team === undefined || teamOfService(known, service)?.name === team
}

/** Whether a pattern in `services` of a receiver matches a service, or may match one that a template makes later. */
function matchesService(pattern: string, team: string | undefined, known: Known): boolean {
  const { services, templates } = known
  const end = pattern.split('*').at(-1)!
  const mayBeHost = templates.some(
    ({ suffix, service }) =>
      (end.endsWith(suffix) || (end !== pattern && suffix.endsWith(end))) &&
      isOfTeam(services[service]!.name, team, known),
  )
  return mayBeHost || services.some(({ name }) => matchGlob(pattern, name) && isOfTeam(name, team, known))
}

function checkLabels(
  compilation: Compilation,
  path: DocumentPath,
  labels: Readonly<Record<string, string>>,
  format: string | undefined,
): void {
  const refuse = (at: DocumentPath, message: string): void =>
    reportAtKey(compilation, { severity: 'error', path: at, message })
  const names = Object.keys(labels)
  if (format !== 'alertmanager') refuse(path, '"labels" is for Alertmanager: add "format: alertmanager", or remove it')
  if (names.length > LABELS_MAX) refuse(path, `${names.length} labels: expected at most ${LABELS_MAX}`)
  for (const name of names) {
    if (OWN_LABELS.includes(name)) refuse([...path, name], `windrose sets the label "${name}" itself: use another name`)
    else if (!/^[a-zA-Z_]\w{0,127}$/.test(name)) {
      refuse([...path, name], 'invalid label name: expected up to 128 letters, digits and "_", and no digit first')
    }
  }
}

const LABELS_MAX = 32
/** They tell alerts apart. */
const OWN_LABELS = ['alertname', 'site', 'server']

/** The absolute path of a command; a name without a slash is looked up in PATH when the server runs it. */
function findCommand(compilation: Compilation, path: DocumentPath, command: string): string {
  if (!command.includes('/')) return command
  const file = resolve(relativeFile(sourceTextAt(compilation.document, path).file, command))
  if (compilation.reader.sandbox !== undefined) return file
  try {
    accessSync(file, constants.X_OK)
  } catch (error) {
    const message = `cannot run ${file}: ${describeFileError(error)}`
    const hint = 'the server runs this file without arguments'
    reportFinding(compilation, { severity: 'warning', path: [...path, 'command'], message, hint })
  }
  return file
}
