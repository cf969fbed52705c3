import { hash } from 'node:crypto'
import { resolve } from 'node:path'
import { asnOfGroup, type Database, groupRows, LEARNT_LIFE_MS, readLearnt } from '@windrose/geo'
import { findTextProblem } from '@windrose/system'
import { type Compilation, reportError, reportFinding } from '../compilation.ts'
import type { LearntFile, Site } from '../configuration.ts'
import { relativeFile } from '../values/relative-file.ts'

/** Compiles `geo.learnt`. A missing file is only a warning: `windrose learn` needs the configuration to make the first one. */
export function compileLearnt(
  compilation: Compilation,
  sites: readonly Site[],
  databases: readonly Database[] | undefined,
): LearntFile | undefined {
  const { learnt: name } = compilation.settings.geo
  if (name === undefined) return undefined
  const path = ['geo', 'learnt']
  const file = resolve(relativeFile(compilation.document.source.file, name))
  const warn = (message: string, hint: string): void =>
    reportFinding(compilation, { severity: 'warning', path, message, hint })
  const content = compilation.reader.read(file)
  if ('problem' in content) {
    const isMissing = content.code === 'ENOENT' || compilation.reader.sandbox !== undefined
    if (isMissing) warn(`${file} does not exist yet, so distance alone decides`, 'make it with "windrose learn"')
    else reportError(compilation, path, content.problem)
    return { file }
  }
  const unreadable = findTextProblem(content.text)
  if (unreadable !== undefined) {
    reportError(compilation, path, `${file}, ${unreadable}`)
    return { file }
  }
  const read = readLearnt(content.text)
  if ('problem' in read) {
    reportError(
      compilation,
      path,
      `${file}, line ${read.line}: ${read.problem}`,
      'remove it, and run "windrose learn" again',
    )
    return { file }
  }
  const groups = groupRows(
    read.rows,
    sites.map((site) => site.name),
  )
  const until = read.madeAt + LEARNT_LIFE_MS
  const knowsNetworks = databases?.some(({ schema }) => schema.fields.asn.length > 0) ?? true
  if (until <= Date.now()) warn(`${file} is older than two weeks, and is not used`, 'run "windrose learn" again')
  else if (!knowsNetworks && groups.keys().some((group) => asnOfGroup(group) !== undefined)) {
    warn(`${file} has groups by AS number, and no database knows AS numbers`, 'add an ASN database to geo.databases')
  }
  // The indexes of sites are part of the map.
  const digest = hash('sha256', `${sites.map((site) => site.name)}\n${content.text}`, 'hex').slice(0, 12)
  return { file, map: { hash: digest, until, groups } }
}
