import { accessSync, constants } from 'node:fs'
import { resolve } from 'node:path'
import { type Compilation, report, reportAtKey, reportError } from './compilation.ts'
import type { NotifyTarget } from './configuration.ts'
import type { DocumentPath } from './document-path.ts'
import { readSecretFile } from './own-file.ts'
import { reasonOf } from './read-regular-file.ts'
import { relativeFile } from './relative-file.ts'
import { sourceOf } from './source-document.ts'

/** Where messages about incidents are sent. */
export function compileNotify(compilation: Compilation): readonly NotifyTarget[] {
  return compilation.settings.notify.flatMap((entry, i): NotifyTarget[] => {
    const path = ['notify', i]
    const { url, url_file: urlFile, command, format } = entry
    if ([url, urlFile, command].filter((one) => one !== undefined).length !== 1) {
      reportError(compilation, path, 'expected either "url", "url_file" or "command"')
      return []
    }
    if (command !== undefined) {
      if (format === undefined) return [{ kind: 'command', command: findCommand(compilation, path, command) }]
      const message = '"format" is for URLs: a command gets JSON'
      reportAtKey(compilation, { severity: 'error', path: [...path, 'format'], message })
      return []
    }
    const shared = { kind: 'url', format: format ?? 'json' } as const
    if (urlFile !== undefined) {
      return [{ ...shared, urlFile: readSecretFile(compilation, [...path, 'url_file'], urlFile).file }]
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
