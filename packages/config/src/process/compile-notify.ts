import { accessSync, constants } from 'node:fs'
import { resolve } from 'node:path'
import { reasonOf } from '@windrose/system'
import { type Compilation, report, reportAtKey, reportError } from '../compilation.ts'
import type { NotifyTarget } from '../configuration.ts'
import { readSecretFile } from '../files/own-file.ts'
import { relativeFile } from '../files/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceOf } from '../yaml/source-document.ts'

/** Where messages about incidents are sent. */
export function compileNotify(compilation: Compilation): readonly NotifyTarget[] {
  return compilation.settings.notify.flatMap((entry, i): NotifyTarget[] => {
    const path = ['notify', i]
    const { url, url_file: urlFile, command, format, labels } = entry
    if ([url, urlFile, command].filter((one) => one !== undefined).length !== 1) {
      reportError(compilation, path, 'expected either "url", "url_file" or "command"')
      return []
    }
    if (labels !== undefined) checkLabels(compilation, [...path, 'labels'], labels, format)
    if (command !== undefined) {
      if (format === undefined) return [{ kind: 'command', command: findCommand(compilation, path, command) }]
      const message = '"format" is for URLs: a command gets JSON'
      reportAtKey(compilation, { severity: 'error', path: [...path, 'format'], message })
      return []
    }
    const shared = { kind: 'url', format: format ?? 'json', ...(labels === undefined ? {} : { labels }) } as const
    if (urlFile !== undefined) {
      const { file, text } = readSecretFile(compilation, [...path, 'url_file'], urlFile)
      return [{ ...shared, urlFile: file, loadedUrl: text }]
    }
    if (/^https?:$/.test(URL.parse(url!)?.protocol ?? '')) return [{ ...shared, url: url! }]
    reportError(
      compilation,
      [...path, 'url'],
      'invalid URL: expected http:// or https://',
      'for example https://hooks.example.com/oncall',
    )
    return []
  })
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
  const file = resolve(relativeFile(sourceOf(compilation.document, path).file, command))
  if (compilation.reader.sandbox !== undefined) return file
  try {
    accessSync(file, constants.X_OK)
  } catch (error) {
    const message = `cannot run ${file}: ${reasonOf(error)}`
    const hint = 'the server runs this file without arguments'
    report(compilation, { severity: 'warning', path: [...path, 'command'], message, hint })
  }
  return file
}
