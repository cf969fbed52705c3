import type { Problem } from '@windrose/dns'
import type { FileSettings } from '../read-file-settings.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt } from '../yaml/source-document.ts'
import { ownerOf } from './owners.ts'

/** Fleet settings that hold a secret: URLs with a login, and headers of checks that carry credentials. The lines are not quoted. */
export function findInlineSecrets({ document }: FileSettings): readonly Problem[] {
  const problems: Problem[] = []
  const search = (value: unknown, path: DocumentPath): void => {
    const owner = ownerOf(path)
    if (owner !== 'fleet' && owner !== 'both') return
    if (typeof value === 'object' && value !== null) {
      for (const [key, inner] of Object.entries(value))
        search(inner, [...path, Array.isArray(value) ? Number(key) : key])
      return
    }
    const isHeader = path[0] === 'checks' && path[2] === 'headers' && SECRET_HEADER.test(String(path[3]))
    if (!isHeader && !LOGIN.test(String(value))) return
    const message = 'a revision cannot hold a secret'
    const hint = 'put it into a file in health.local_dir, and name that in "auth" of the check'
    const { sourceLine: _, ...problem } = problemAt(document, { severity: 'error', path, message, hint })
    problems.push(problem)
  }
  search(document.value, [])
  return problems
}

const SECRET_HEADER = /authorization|cookie|token|secret|password|api-?key/i
const LOGIN = /:\/\/[^\s/@]+@/
