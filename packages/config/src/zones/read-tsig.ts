import type { TsigKey } from '@windrose/nameserver'
import { type Compilation, reportError, reportFinding } from '../compilation.ts'
import { readCompiledSecret } from '../files/own-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { readTsigKey } from './tsig-key.ts'

/** Reads the TSIG key file that the configuration names. Returns its absolute path and the key; problems are reported. */
export function readTsig(
  compilation: Compilation,
  path: DocumentPath,
  name: string,
  severityOfMissing: 'warning' | 'error',
): { readonly file: string; readonly key?: TsigKey } {
  const { file, text } = readCompiledSecret(compilation, path, name, severityOfMissing)
  const key = text === undefined ? undefined : readTsigKey(text)
  if (key === undefined) return { file }
  if ('problem' in key) {
    reportError(compilation, path, `${file} ${key.problem}`)
    return { file }
  }
  if (key.algorithm === 'hmac-sha1') {
    const message = `${file} has the algorithm hmac-sha1, which RFC 8945 advises against`
    reportFinding(compilation, { severity: 'warning', path, message, hint: 'make a new key: windrose keys tsig NAME' })
  }
  return { file, key }
}
