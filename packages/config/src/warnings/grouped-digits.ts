import { type Compilation, report } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { scalarSource } from '../yaml/source-document.ts'

/** Warns of `4.000`, which is four thousand in much of the world, and four in YAML. */
export function warnOfGroupedDigits(compilation: Compilation): void {
  const capacities = Object.keys(compilation.settings.sites).flatMap((site) => [
    ['sites', site, 'capacity'],
    ['sites', site, 'capacity', 'value'],
  ])
  for (const path of [...capacities, ...COUNTS]) {
    const text = scalarSource(compilation.document, path)
    if (text === undefined || !/^[1-9]\d{0,2}\.\d{3}$/.test(text)) continue
    const hint = `write ${text.replace('.', '')} without a separator, or ${Number(text)} if you mean that`
    if (`${Number(text)}` !== text)
      report(compilation, { severity: 'warning', path, message: `${text} is ${Number(text)}`, hint })
  }
}

const COUNTS: readonly DocumentPath[] = [
  ['server', 'rate_limit', 'octets'],
  ['server', 'tcp', 'max_connections'],
  ['server', 'query_log', 'one_in'],
]
